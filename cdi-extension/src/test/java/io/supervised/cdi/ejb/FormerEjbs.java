package io.supervised.cdi.ejb;

import io.supervised.AcceptUnsafe;
import io.supervised.AfterRestore;
import io.supervised.Atomic;
import io.supervised.Keep;
import io.supervised.OneWay;
import io.supervised.ReadOnly;
import io.supervised.Supervised;
import jakarta.annotation.PostConstruct;
import jakarta.annotation.Priority;
import jakarta.annotation.Resource;
import jakarta.annotation.security.RolesAllowed;
import jakarta.annotation.security.RunAs;
import jakarta.ejb.ApplicationException;
import jakarta.ejb.Asynchronous;
import jakarta.ejb.DependsOn;
import jakarta.ejb.Local;
import jakarta.ejb.Lock;
import jakarta.ejb.LockType;
import jakarta.ejb.MessageDriven;
import jakarta.ejb.PostActivate;
import jakarta.ejb.Schedule;
import jakarta.ejb.SessionContext;
import jakarta.ejb.Singleton;
import jakarta.ejb.Startup;
import jakarta.ejb.Stateful;
import jakarta.ejb.Stateless;
import jakarta.ejb.TimedObject;
import jakarta.ejb.Timeout;
import jakarta.ejb.Timer;
import jakarta.ejb.TimerService;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.ejb.TransactionManagement;
import jakarta.ejb.TransactionManagementType;
import jakarta.enterprise.context.RequestScoped;
import jakarta.enterprise.inject.Stereotype;
import jakarta.inject.Inject;
import jakarta.interceptor.AroundConstruct;
import jakarta.interceptor.AroundInvoke;
import jakarta.interceptor.AroundTimeout;
import jakarta.interceptor.ExcludeClassInterceptors;
import jakarta.interceptor.Interceptor;
import jakarta.interceptor.InterceptorBinding;
import jakarta.interceptor.Interceptors;
import jakarta.interceptor.InvocationContext;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.Path;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;

/** Supervised beans with the remains of an EJB. */
@SuppressWarnings({"NullAway", "UnusedMethod", "UnusedVariable", "serial", "DoNotCallSuggester"})
final class FormerEjbs {

  private FormerEjbs() {}

  @ApplicationException
  static class Refusal extends RuntimeException {}

  static class Inherits extends Refusal {}

  @ApplicationException(inherited = false)
  static class Alone extends RuntimeException {}

  static class Unmarked extends Alone {}

  @ApplicationException(rollback = true)
  static class Undo extends Exception {}

  @TransactionAttribute
  static class Base {
    public void inherited() {}

    public void overridden() {}
  }

  @Local
  interface View {
    @TransactionAttribute
    void viewed();

    @Schedule
    void tick();
  }

  public static class Listed {
    @Resource
    SessionContext context;

    @AroundTimeout
    Object around(InvocationContext call) throws Exception {
      return call.proceed();
    }
  }

  @InterceptorBinding
  @Retention(RetentionPolicy.RUNTIME)
  @interface Timed {}

  @Timed
  @Interceptor
  @Priority(2000)
  public static class Bound {
    @AroundTimeout
    Object around(InvocationContext call) throws Exception {
      return call.proceed();
    }
  }

  public static class Both {
    @AroundConstruct
    void construct(InvocationContext call) throws Exception {
      call.proceed();
      ((Intercepted) call.getTarget()).text = "constructed";
    }

    @AroundInvoke
    @AroundTimeout
    Object around(InvocationContext call) throws Exception {
      return call.proceed() instanceof String text ? text + " listed" : null;
    }
  }

  @Supervised
  @RunAs("admin")
  @DependsOn("Other")
  static class Wrong extends Base implements TimedObject {
    @Keep
    int count;

    @Resource
    TimerService timers;

    @Resource
    void setContext(SessionContext context) {}

    @Override
    public void overridden() {}

    @Override
    public void ejbTimeout(Timer timer) {}

    @TransactionAttribute(TransactionAttributeType.MANDATORY)
    public void joins() {}

    @TransactionAttribute(TransactionAttributeType.NEVER)
    @Transactional
    public void differs() {}

    @TransactionAttribute
    @PostConstruct
    void load() {}

    @Asynchronous
    public void later() {}

    @Timeout
    void expire(Timer timer) {}

    @PostActivate
    void wake() {}

    @Schedule
    @Timed
    @Interceptors(Listed.class)
    void tick() {}

    @Schedule
    private void hidden() {}

    @Transactional
    public void refuse() throws Inherits, Undo, Unmarked {}

    public void undeclared() {
      throw new Alone();
    }
  }

  @Supervised
  @TransactionManagement
  static class Managed {
    public void work() {}
  }

  @Supervised
  @Singleton
  @Startup
  static class Single {
    @Resource
    TimerService timers;

    int count;

    @RolesAllowed("clerk")
    public void sell() {
      throw new Refusal();
    }

    @Schedule
    private void hidden() {}
  }

  @Supervised
  @Stateless
  static class Pooled {}

  @Supervised
  @Stateful
  static class Conversation {}

  @Supervised
  @MessageDriven
  static class Listener {}

  @Supervised
  @Path("scoped")
  @RequestScoped
  static class Scoped {}

  @Supervised(keepOn = Refusal.class)
  @Startup
  @Lock(LockType.WRITE)
  static class Right implements View {
    @Keep
    int count;

    @Override
    public void viewed() {}

    @Override
    public void tick() {}

    @TransactionAttribute
    @Transactional
    public void equal() {}

    @TransactionAttribute(TransactionAttributeType.REQUIRES_NEW)
    @Transactional
    public void equivalent() {}

    @TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
    @Lock(LockType.READ)
    public void without() {}

    @TransactionAttribute
    @AcceptUnsafe("SUPV02810")
    public void accepted() {}

    @Asynchronous
    @OneWay
    public void later() {}

    @PostActivate
    @AfterRestore
    void wake() {}

    @Timed
    public void noTimer() {}

    @Transactional(dontRollbackOn = Refusal.class, rollbackOn = Undo.class)
    public void refuse() throws Inherits, Undo {}

    @Atomic
    public void atomic() throws Alone {}

    @ReadOnly
    public int read() throws Alone {
      return count;
    }

    public void undeclared() {
      try {
        check();
      } catch (Alone expected) {
        count++;
      }
    }

    private void check() {
      throw new Alone();
    }
  }

  @Supervised
  @TransactionManagement(TransactionManagementType.BEAN)
  static class Mixed {
    @Transactional
    public void both() {}

    public void own() {}
  }

  @Stereotype
  @Transactional
  @Retention(RetentionPolicy.RUNTIME)
  @interface Service {}

  @Supervised
  @Service
  static class Stereotyped extends Base {}

  @Supervised
  static class Accepting extends Base {
    @AcceptUnsafe("SUPV02810")
    Accepting() {}
  }

  @Supervised
  static class Propagating {
    @Inject
    Right other;

    public void call() {
      other.undeclared();
    }

    public void fail() {
      throw new Unmarked();
    }
  }

  @Supervised
  @Path("intercepted")
  @Interceptors(Both.class)
  static class Intercepted {
    String text = "";

    @AroundInvoke
    Object own(InvocationContext call) throws Exception {
      return call.proceed() instanceof String result ? result + " own" : null;
    }

    @Schedule
    void tick() {}

    public String all() {
      return text;
    }

    @ExcludeClassInterceptors
    public String excluded() {
      return text;
    }
  }
}
