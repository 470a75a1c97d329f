package io.supervised.cdi.transaction;

import io.supervised.engine.child.bean.ForwardingInstance;
import io.supervised.engine.child.bean.InstanceFactory;
import io.supervised.engine.child.bean.InstanceFactory.Instance;
import jakarta.enterprise.inject.spi.Annotated;
import jakarta.enterprise.inject.spi.AnnotatedType;
import jakarta.enterprise.inject.spi.BeanManager;
import jakarta.enterprise.inject.spi.ProcessAnnotatedType;
import jakarta.transaction.Transactional;
import jakarta.transaction.UserTransaction;
import java.lang.annotation.Annotation;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;

/**
 * Finds the supervised beans that have transactions, and enables tracking for them. A bean without state may still commit reminders,
 * messages and receipts.
 */
public final class TransactionalBeans {
  private TransactionalBeans() {}

  /** Adds the interceptor wherever a supervised bean is {@code @Transactional}. */
  public static <T> void bind(ProcessAnnotatedType<T> event) {
    AnnotatedType<T> type = event.getAnnotatedType();
    if (!isTracked(type)) {
      return;
    }
    if (isTransactional(type)) {
      event.configureAnnotatedType().add(new TransactionTracked.Literal());
    } else {
      event
          .configureAnnotatedType()
          .filterMethods(TransactionalBeans::isTransactional)
          .forEach(method -> method.add(new TransactionTracked.Literal()));
    }
  }

  public static boolean isTracked(AnnotatedType<?> type) {
    return isTransactional(type)
        || type.getMethods().stream().anyMatch(TransactionalBeans::isTransactional)
        || !userTransactions(type).isEmpty();
  }

  public static boolean isTransactional(Annotated element) {
    return transactionalAmong(element.getAnnotations()).isPresent();
  }

  /** Also through stereotypes and interceptor bindings, which a direct annotation overrides. */
  static Optional<Transactional> transactionalAmong(Collection<Annotation> annotations) {
    List<Annotation> all = new ArrayList<>(annotations);
    Set<Class<?>> seen = new HashSet<>();
    for (int at = 0; at < all.size(); at++) {
      Annotation each = all.get(at);
      if (each instanceof Transactional found) {
        return Optional.of(found);
      } else if (seen.add(each.annotationType())) {
        Collections.addAll(all, each.annotationType().getAnnotations());
      }
    }
    return Optional.empty();
  }

  static List<Field> userTransactions(AnnotatedType<?> type) {
    return type.getFields().stream()
        .filter(field -> !field.isStatic() && field.getBaseType() == UserTransaction.class)
        .map(field -> field.getJavaMember())
        .toList();
  }

  /** Creates the instances of a tracked bean. */
  public static InstanceFactory tracking(
      InstanceFactory factory, AnnotatedType<?> type, BeanManager container) {
    TransactionRegistry registry = new TransactionRegistry(container);
    List<Field> fields = userTransactions(type);
    fields.forEach(field -> field.setAccessible(true));
    return child -> {
      Instance instance = factory.create(child);
      for (Field field : fields) {
        if (field.get(instance.target()) instanceof UserTransaction injected) {
          field.set(instance.target(), new TrackedUserTransaction(injected, registry));
        }
      }
      return instance;
    };
  }

  /**
   * Creates instances that stay out of their caller's transaction, which could roll back after the call was answered.
   *
   * @param suspends whether the server suspends the caller's transaction around the code of a child
   */
  public static InstanceFactory isolating(
      InstanceFactory factory, JtaContainer transactions, BooleanSupplier suspends) {
    return child -> {
      Instance instance = factory.create(child);
      return suspends.getAsBoolean() ? instance : new Isolated(instance, transactions);
    };
  }

  private record Isolated(Instance instance, JtaContainer transactions)
      implements ForwardingInstance {

    @Override
    public boolean mayRunOnThisThread() {
      return instance.mayRunOnThisThread() && !transactions.isInTransaction();
    }
  }
}
