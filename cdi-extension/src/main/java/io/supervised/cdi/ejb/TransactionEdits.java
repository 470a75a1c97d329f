package io.supervised.cdi.ejb;

import jakarta.transaction.Transactional;
import jakarta.transaction.Transactional.TxType;
import java.lang.reflect.Method;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Compares the transactions that an EJB container would give a bean's methods with those that they have. */
record TransactionEdits(BeanClass bean) {

  private static final String ATTRIBUTE = "TransactionAttribute";
  private static final Set<TxType> WITH_TRANSACTION =
      Set.of(TxType.REQUIRED, TxType.REQUIRES_NEW, TxType.MANDATORY);

  Stream<Edit> edits() {
    return isManagedBy("BEAN")
        ? Stream.empty()
        : Stream.concat(
            bean.businessMethods()
                .flatMap(
                    method -> declared(method).flatMap(wanted -> compare(method, wanted)).stream()),
            bean.methods()
                .filter(BeanClass::isLifeCycleCallback)
                .flatMap(method -> ofCallback(method).stream()));
  }

  /** Whether a method has a transaction once the edits are made. */
  boolean willHaveTransaction(Method method) {
    return declared(method).map(WITH_TRANSACTION::contains).orElseGet(() -> hasTransaction(method));
  }

  private boolean hasTransaction(Method method) {
    return bean.transactional(method)
        .map(own -> WITH_TRANSACTION.contains(own.value()))
        .orElse(false);
  }

  private boolean isManagedBy(String manager) {
    return EjbApi.on(bean.type(), "TransactionManagement")
        .filter(each -> EjbApi.read(each, "value").equals(manager))
        .isPresent();
  }

  private Optional<TxType> declared(Method method) {
    return EjbApi.onMethodOrClass(method, ATTRIBUTE)
        .map(each -> TxType.valueOf(EjbApi.read(each, "value")))
        .or(() -> isManagedBy("CONTAINER") && bean.transactional(method).isEmpty()
            ? Optional.of(TxType.REQUIRED)
            : Optional.empty());
  }

  /** A child does not join the transaction of its caller, so it only matters whether a method has one. */
  private Optional<Edit> compare(Method method, TxType wanted) {
    String fact = "@TransactionAttribute(" + wanted + ") is ignored";
    if (WITH_TRANSACTION.contains(wanted) == hasTransaction(method) || wanted == TxType.SUPPORTS) {
      return Optional.empty();
    } else if (wanted == TxType.MANDATORY) {
      return Optional.of(
          new Edit(
              method,
              fact
                  + ", and a child never joins the transaction of its caller; use @Transactional if the method may commit on its own, or else move it to an EJB"));
    }
    boolean overruled = method.isAnnotationPresent(Transactional.class)
        && EjbApi.on(method, ATTRIBUTE).isEmpty();
    return overruled
        ? Optional.empty()
        : Optional.of(new Edit(
            method,
            (EjbApi.onMethodOrClass(method, ATTRIBUTE).isPresent()
                    ? fact
                    : "@TransactionManagement(CONTAINER) is ignored")
                + "; use @Transactional(TxType." + wanted + ")"));
  }

  private Optional<Edit> ofCallback(Method method) {
    return declared(method)
        .filter(any -> EjbApi.on(method, ATTRIBUTE).isPresent())
        .filter(WITH_TRANSACTION::contains)
        .map(
            wanted -> new Edit(
                method,
                "a life-cycle callback has no transaction, whatever its @TransactionAttribute; if it writes to a database, do that in a @Transactional method of another bean"));
  }
}
