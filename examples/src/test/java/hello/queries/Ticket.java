package hello.queries;

import io.supervised.Indexed;
import io.supervised.Keep;
import io.supervised.SupervisedEntity;
import java.util.HashSet;
import java.util.Set;

@SupervisedEntity
public class Ticket {

  public enum Priority {
    LOW,
    NORMAL,
    URGENT
  }

  @Keep
  @Indexed
  private String assignee;

  @Keep
  @Indexed
  private Priority priority = Priority.NORMAL;

  @Keep
  @Indexed
  private Set<String> labels = new HashSet<>();

  public void assign(String user, Priority priority) {
    this.assignee = user;
    this.priority = priority;
  }

  public void label(String label) {
    labels.add(label);
  }
}
