package hello.choices;

import io.supervised.ChildContext;
import io.supervised.Entities;
import io.supervised.Keep;
import io.supervised.ReadOnly;
import io.supervised.Receive;
import io.supervised.SupervisedEntity;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

@SupervisedEntity
public class Notebook {

  @Inject
  ChildContext self;

  @Inject
  Entities<Notebook> notebooks;

  @Keep
  private List<String> notes = new ArrayList<>();

  @Receive
  public void add(String note) {
    notes.add(note);
  }

  public void addLater(Duration delay) {
    self.schedule(delay, () -> add("schedule")); // ends with this instance
    self.remind("later", delay, "remind"); // commits with the state
  }

  public void sendBothWays(String receiver, boolean fail) {
    notebooks.child(receiver).send("send"); // leaves at once
    self.sendReliably(notebooks.child(receiver), "sendReliably"); // leaves after the commit
    if (fail) {
      throw new IllegalStateException("The call is rolled back");
    }
  }

  @ReadOnly
  public List<String> notes() {
    return notes;
  }
}
