package io.supervised.engine.testing;

import io.supervised.ChildContext;
import io.supervised.engine.child.bean.InstanceFactory;
import io.supervised.engine.child.bean.InstanceFactory.Instance;
import io.supervised.engine.child.bean.SupervisedBean;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** A bean whose children are started at run time. */
public class Desk {

  /** The last instance of each name in this JVM. */
  public static final Map<String, Desk> LAST = new ConcurrentHashMap<>();

  public static final SupervisedBean BEAN =
      new SupervisedBean("desk", Desk.class, 1, false, false, Desk::create);

  private final ChildContext self;
  private int things;

  Desk(ChildContext self) {
    this.self = self;
  }

  private static Instance create(ChildContext self) throws Exception {
    Desk made = new Desk(self);
    LAST.put(self.name(), made);
    return InstanceFactory.of(() -> made).create(self);
  }

  public String name() {
    return self.name();
  }

  public String supervisor() {
    return self.supervisor();
  }

  public String currency() {
    return (String) self.arguments().get(0);
  }

  public long restart() {
    return self.token().restart();
  }

  public void put(String thing) {
    things++;
  }

  public int things() {
    return things;
  }
}
