package io.supervised.cdi.transaction;

import io.supervised.TransactionalState;
import io.supervised.UnitOfWork;
import io.supervised.engine.base.stub.AsyncTypes;
import io.supervised.engine.base.stub.Declarations;
import io.supervised.engine.call.KeyParameters;
import io.supervised.engine.child.bean.EntityType;
import io.supervised.engine.child.commit.CallMode;
import io.supervised.engine.feature.unit.UnitLog;
import io.supervised.engine.feature.unit.UnitRules;
import jakarta.interceptor.Interceptor;
import jakarta.transaction.Transactional;
import jakarta.transaction.Transactional.TxType;
import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Collects the beans with {@link UnitOfWork} during deployment, and finds the uses that would not give its guarantee. Thread-safe. */
public final class UnitBeans {

  /** With this annotation, the unit of an ordinary bean runs on the thread that Fault Tolerance provides. */
  public static final String ASYNCHRONOUS = "org.eclipse.microprofile.faulttolerance.Asynchronous";

  private final Set<Class<?>> beans = ConcurrentHashMap.newKeySet();

  /** Takes the class of any enabled bean. */
  public void see(Class<?> bean) {
    try {
      if (!bean.isAnnotationPresent(Interceptor.class)
          && Declarations.annotationsIn(bean)
              .map(Annotation::annotationType)
              .distinct()
              .anyMatch(kind -> kind == UnitOfWork.class || isAnnotated(kind))) {
        beans.add(bean);
      }
    } catch (LinkageError | TypeNotPresentException optionalLibrary) {
      TransactionLog.LOG.tracef(optionalLibrary, "the methods of %s cannot be read", bean);
    }
  }

  /** Whether a unit of an ordinary bean has an idempotency key, so that the application needs {@link UnitReceipt}. */
  public boolean hasKeys() {
    return beans.stream()
        .filter(UnitBeans::isOrdinary)
        .anyMatch(bean -> Declarations.typesOf(bean).stream()
            .flatMap(type -> Stream.of(type.getDeclaredMethods()))
            .anyMatch(method ->
                (isAnnotated(bean) || isAnnotated(method)) && KeyedUnit.hasKey(bean, method)));
  }

  private static boolean isOrdinary(Class<?> bean) {
    return EntityType.of(bean).isEmpty();
  }

  public boolean has(Class<?> bean) {
    return beans.contains(bean);
  }

  /**
   * Returns one message for each mistake.
   *
   * @param severalOwners whether both sides of a network partition run the children
   * @param transactional the names of the classes whose state commits with their rows, also without the annotation
   */
  public List<String> problems(boolean severalOwners, List<String> transactional) {
    List<String> problems = new ArrayList<>();
    for (Class<?> bean : beans) {
      for (Class<?> type : Declarations.typesOf(bean)) {
        for (Method method : type.getDeclaredMethods()) {
          String objection = method.isSynthetic()
              ? null
              : objection(bean, method, transactional.contains(bean.getName()));
          if (objection != null) {
            problems.add(UnitLog.LOG.misplaced(bean.getName(), method.getName(), objection));
          }
        }
      }
    }
    if (severalOwners && !beans.isEmpty()) {
      problems.add(UnitLog.LOG.needsSingleOwner());
    }
    return problems.stream().distinct().sorted(Comparator.naturalOrder()).toList();
  }

  private static @Nullable String objection(Class<?> bean, Method method, boolean commitsWithRows) {
    if (Modifier.isPrivate(method.getModifiers()) || Modifier.isStatic(method.getModifiers())) {
      return isAnnotated(method)
          ? "it is private or static. Annotate a method that other beans call"
          : null;
    }
    Declarations declared = Declarations.of(bean, method);
    if (!declared.methods().get(0).equals(method)) {
      return null; // overridden
    }
    return isOrdinary(bean)
        ? objectionInOrdinaryBean(bean, method, declared)
        : objectionInEntity(bean, method, commitsWithRows);
  }

  private static @Nullable String objectionInEntity(
      Class<?> bean, Method method, boolean commitsWithRows) {
    boolean unit = CallMode.of(bean, method).unit();
    if (!unit && isIntercepted(bean, method)) {
      return "an entity needs the annotation itself. Put it on the method or the class";
    }
    if (unit
        && !commitsWithRows
        && isTransactional(bean, method)
        && Declarations.annotationsIn(bean).noneMatch(TransactionalState.class::isInstance)) {
      return "its @Transactional rows would commit apart from the unit. Add @TransactionalState to the entity";
    }
    return null;
  }

  private static @Nullable String objectionInOrdinaryBean(
      Class<?> bean, Method method, Declarations declared) {
    if (!isIntercepted(bean, method)) {
      return declared.methods().stream().anyMatch(UnitBeans::isAnnotatedInInterface)
          ? "CDI ignores the annotation on an interface. Put it on the implementation"
          : null;
    }
    if (isTransactional(bean, method)) {
      return "its @Transactional rows would commit apart from the unit. Move the method to an entity with @TransactionalState";
    }
    boolean ownThread = hasOwnThread(bean, method);
    if (ownThread && KeyedUnit.hasKey(bean, method)) {
      return "a future cannot be stored for its @IdempotencyKey. Put @Asynchronous on a method of another bean that calls it";
    }
    if (!ownThread && UnitRules.isAsynchronous(method)) {
      return "the unit would end before its asynchronous result. Make the method block";
    }
    if (!declared.methods().stream().allMatch(each -> KeyParameters.areValid(bean, each))) {
      return "its @IdempotencyKey is not one String, UUID, long or int. Annotate one such parameter";
    }
    return null;
  }

  private static boolean isAnnotatedInInterface(Method method) {
    return method.getDeclaringClass().isInterface()
        && (isAnnotated(method) || isAnnotated(method.getDeclaringClass()));
  }

  private static boolean isTransactional(Class<?> bean, Method method) {
    return find(method, Transactional.class, new HashSet<>())
        .or(() -> find(bean, Transactional.class, new HashSet<>()))
        .filter(found -> found.value() != TxType.NEVER && found.value() != TxType.NOT_SUPPORTED)
        .isPresent();
  }

  private static boolean hasOwnThread(Class<?> bean, Method method) {
    return Stream.of(bean.getAnnotations(), method.getAnnotations())
            .flatMap(Stream::of)
            .anyMatch(each -> each.annotationType().getName().equals(ASYNCHRONOUS))
        && !AsyncTypes.isUni(method.getReturnType());
  }

  /** Whether a method runs in a unit when another bean calls it. */
  public static boolean beginsUnit(Class<?> bean, Method method) {
    return (method.getModifiers() & (Modifier.PRIVATE | Modifier.STATIC)) == 0
        && (EntityType.of(bean).isPresent()
            ? CallMode.of(bean, method).unit()
            : isIntercepted(bean, method));
  }

  /** The value of {@link UnitOfWork#repeat} for a method; true if it is no unit. */
  public static boolean repeats(Class<?> bean, Method method) {
    return find(method, UnitOfWork.class, new HashSet<>())
        .or(() -> find(bean, UnitOfWork.class, new HashSet<>()))
        .map(UnitOfWork::repeat)
        .orElse(true);
  }

  private static boolean isIntercepted(Class<?> bean, Method method) {
    return isAnnotated(bean)
        || (isAnnotated(method) && !method.getDeclaringClass().isInterface());
  }

  private static boolean isAnnotated(AnnotatedElement element) {
    return find(element, UnitOfWork.class, new HashSet<>()).isPresent();
  }

  /** Also through stereotypes and interceptor bindings. */
  private static <A extends Annotation> Optional<A> find(
      AnnotatedElement element, Class<A> wanted, Set<Class<?>> seen) {
    return Optional.ofNullable(element.getAnnotation(wanted))
        .or(() -> Stream.of(element.getAnnotations())
            .map(Annotation::annotationType)
            .filter(seen::add)
            .flatMap(kind -> find(kind, wanted, seen).stream())
            .findFirst());
  }
}
