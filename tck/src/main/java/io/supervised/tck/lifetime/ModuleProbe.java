package io.supervised.tck.lifetime;

import io.supervised.Supervised;
import jakarta.annotation.PostConstruct;
import jakarta.annotation.PreDestroy;
import jakarta.inject.Inject;
import javax.naming.InitialContext;
import javax.naming.NamingException;

/** Needs the JNDI names and a session bean of its module. It starts as soon as its node has joined, and stops when the node leaves. */
@Supervised(everyNode = true)
@SuppressWarnings("NullAway.Init") // injected
public class ModuleProbe {

  @Inject
  Porter porter;

  @PostConstruct
  void start() {
    Logbook.record("module: start", this::useModule);
  }

  @PreDestroy
  void stop() {
    Logbook.record("module: stop", this::useModule);
  }

  @SuppressWarnings("BanJNDI") // the names are constants of the specification
  private String useModule() throws NamingException {
    InitialContext names = new InitialContext();
    names.lookup("java:comp/env");
    names.lookup("java:app/AppName");
    return porter.answer();
  }
}
