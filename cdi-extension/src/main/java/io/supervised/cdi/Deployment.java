package io.supervised.cdi;

import static java.util.Objects.requireNonNull;

import io.supervised.Supervised;
import io.supervised.SupervisedEntity;
import io.supervised.cdi.config.ConfigReader;
import io.supervised.cdi.context.CallContexts;
import io.supervised.cdi.definition.AdapterBeans;
import io.supervised.cdi.definition.Alternatives;
import io.supervised.cdi.definition.AnnotatedPolicy;
import io.supervised.cdi.definition.AnnotatedState;
import io.supervised.cdi.definition.AnnotatedState.Transactions;
import io.supervised.cdi.definition.AsynchronousMethods;
import io.supervised.cdi.definition.CalledMethods;
import io.supervised.cdi.definition.ExpiringTimers;
import io.supervised.cdi.definition.LibraryBeans;
import io.supervised.cdi.definition.Schedules;
import io.supervised.cdi.definition.SupervisedAnnotations;
import io.supervised.cdi.ejb.EjbConversion;
import io.supervised.cdi.hazard.CodeInspection;
import io.supervised.cdi.inject.CreationContext;
import io.supervised.cdi.log.ExtensionLog;
import io.supervised.cdi.repetition.RunningCall;
import io.supervised.cdi.repetition.TrackedMethods;
import io.supervised.cdi.server.ApplicationContexts;
import io.supervised.cdi.transaction.JtaContainer;
import io.supervised.cdi.transaction.PersistenceUnits;
import io.supervised.cdi.transaction.TransactionalBeans;
import io.supervised.cdi.transaction.UnitBeans;
import io.supervised.cdi.transaction.UnitReceipt;
import io.supervised.engine.base.stub.BeanAnnotations;
import io.supervised.engine.child.bean.BeanNames;
import io.supervised.engine.child.bean.BeanPolicy;
import io.supervised.engine.child.bean.EntityType;
import io.supervised.engine.child.bean.InstanceFactory;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.child.bean.TimeLimits;
import io.supervised.engine.child.commit.CallMode;
import io.supervised.engine.child.commit.CallModes;
import io.supervised.engine.child.state.StateRules;
import io.supervised.engine.codec.StateTypeCheck;
import io.supervised.engine.codec.adapter.Adapters;
import io.supervised.engine.codec.allow.AllowList;
import io.supervised.engine.feature.unit.UnitRules;
import io.supervised.engine.segment.group.GroupRules;
import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.inject.spi.Annotated;
import jakarta.enterprise.inject.spi.AnnotatedType;
import jakarta.enterprise.inject.spi.Bean;
import jakarta.enterprise.inject.spi.BeanManager;
import jakarta.enterprise.inject.spi.InjectionPoint;
import jakarta.enterprise.inject.spi.Interceptor;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** Collects the supervised classes, their beans and their problems while the container deploys the application. */
final class Deployment {

  private record Declaration(AnnotatedType<?> type, Supervised annotation) {}

  private final Map<Class<?>, Declaration> types = new LinkedHashMap<>();
  private final Map<Class<?>, Bean<?>> beans = new LinkedHashMap<>();
  private final Alternatives alternatives = new Alternatives();
  private final AdapterBeans valueAdapters = new AdapterBeans();
  private final UnitBeans units = new UnitBeans();
  private final LibraryBeans libraries = new LibraryBeans();
  private final CodeInspection code = new CodeInspection();
  private final List<String> problems = new ArrayList<>();

  private final Map<Class<?>, List<String>> unusableSchedules = new HashMap<>();
  private final List<Interceptor<?>> interceptors = new ArrayList<>();
  private final ContainerAdapter adapter;

  Deployment(ContainerAdapter adapter) {
    this.adapter = adapter;
  }

  /** Records a type as the container sees it. Called repeatedly, because extensions may add or remove the annotation. */
  void see(AnnotatedType<?> type) {
    Class<?> bean = type.getJavaClass();
    if (bean.isAnnotation()) {
      return; // a stereotype
    }
    SupervisedAnnotations.of(type)
        .ifPresentOrElse(
            annotation -> types.put(bean, new Declaration(type, annotation)),
            () -> types.remove(bean));
  }

  boolean isSupervised(Class<?> type) {
    return types.containsKey(type);
  }

  /** A view of the supervised classes, which includes those discovered later. */
  Collection<Class<?>> types() {
    return Collections.unmodifiableSet(types.keySet());
  }

  /** Records an enabled bean of any kind. */
  void enabled(Bean<?> bean, Annotated annotated) {
    alternatives.see(bean, annotated);
    valueAdapters.see(bean, annotated);
    if (bean instanceof Interceptor<?> interceptor) {
      interceptors.add(interceptor);
    }
    if (annotated instanceof AnnotatedType<?> type) {
      units.see(type.getJavaClass());
      code.see(type.getJavaClass());
      libraries.see(type.getJavaClass(), bean);
    }
    if (annotated instanceof AnnotatedType<?> type && isSupervised(type.getJavaClass())) {
      beans.putIfAbsent(type.getJavaClass(), bean); // against synthetic ones of its archive
    }
  }

  /** Records a problem if a {@code ChildContext} is injected into a bean that is not {@code @Dependent}. */
  void contextAt(InjectionPoint point) {
    Bean<?> bean = point.getBean();
    if (bean != null && bean.getScope() != Dependent.class) {
      String holder =
          "@" + bean.getScope().getSimpleName() + " " + bean.getBeanClass().getName();
      problems.add(ExtensionLog.LOG.contextOutOfPlace(point.getMember().toString(), holder));
    }
  }

  /**
   * Returns the enabled beans as annotated and configured; of several with one name, the first.
   *
   * @param replaced receives the beans that have no children, since an alternative is injected in their place
   */
  List<SupervisedBean> configured(
      ConfigReader config,
      ClassLoader application,
      BeanManager container,
      CreationContext frames,
      ApplicationContexts contexts,
      CallContexts calls,
      JtaContainer transactions,
      Consumer<SupervisedBean> replaced) {
    BeanRules rules = new BeanRules(container);
    types.forEach((type, declared) ->
        rules.objections(declared.type()).forEach(objection -> objectTo(type, objection)));
    Map<String, Class<?>> names = new HashMap<>();
    List<SupervisedBean> configured = new ArrayList<>();
    beans.forEach((type, bean) -> {
      Declaration declared = requireNonNull(types.get(type));
      InstanceFactory factory = calls.withPrincipal(
          type,
          new ContainerInstances<>(
              container, bean, type, frames, contexts, calls, Set.copyOf(types.keySet())));
      boolean tracked = TransactionalBeans.isTracked(declared.type());
      if (tracked) {
        factory = TransactionalBeans.tracking(factory, declared.type(), container);
      }
      if (EntityType.of(type).isPresent() || (tracked && StateRules.hasState(type))) {
        factory = TransactionalBeans.isolating(factory, transactions, contexts::areCaptured);
      }
      if (!TrackedMethods.in(declared.type()).isEmpty()) {
        factory = RunningCall.tracking(factory, container);
      }
      SupervisedBean supervised = configured(
          type,
          declared.annotation(),
          config,
          factory,
          tracked ? transactionsOf(type, config, application) : Transactions.NONE);
      AsynchronousMethods.objections(type).forEach(problems::add);
      CallModes modes = new CallModes(type);
      String noUnits = units.has(type) && !modes.methods(CallMode::unit).isEmpty()
          ? UnitRules.objection(supervised, modes)
          : null;
      if (noUnits != null) {
        objectTo(type, "has @UnitOfWork, but " + noUnits + ": remove one of the two");
      }
      Optional<Bean<?>> alternative = alternatives.of(bean);
      if (alternative.isPresent()) {
        ExtensionLog.LOG.debugf("%s is replaced by %s", bean, alternative.get());
        replaced.accept(supervised);
        return;
      }
      List<String> claimed = BeanNames.all(supervised);
      String name =
          claimed.stream().filter(names::containsKey).findFirst().orElse(supervised.name());
      Class<?> other = names.get(name);
      claimed.forEach(each -> names.putIfAbsent(each, type));
      if (other == null) {
        configured.add(supervised);
      } else {
        problems.add(ExtensionLog.LOG.sameName(name, other.getName(), type.getName()));
      }
    });
    configured.forEach(bean -> problems.addAll(ExpiringTimers.problemsOf(bean)));
    GroupRules.violations(configured)
        .forEach(objection -> problems.add(ExtensionLog.LOG.noGroup(objection)));
    inspect(configured, container);
    return configured;
  }

  private static Transactions transactionsOf(
      Class<?> type, ConfigReader config, ClassLoader application) {
    return config
            .storeDataSource()
            .filter(store -> PersistenceUnits.allUse(store, application, type.getClassLoader()))
            .isPresent()
        ? Transactions.ON_STORE
        : Transactions.SEPARATE;
  }

  private SupervisedBean configured(
      Class<?> type,
      Supervised supervised,
      ConfigReader config,
      InstanceFactory factory,
      Transactions transactions) {
    String name = BeanNames.declared(type, supervised.name());
    BeanNames.former(type)
        .filter(former -> !ConfigReader.isName(former))
        .forEach(former -> objectTo(
            type, "its former name '" + former + "' is not a bean name; correct @FormerNames"));
    if (!ConfigReader.isName(name)) {
      objectTo(
          type,
          "its name '" + name + "' must consist of " + ConfigReader.NAME_FORM + "; change it");
    }
    int instances = config.instances(name, type, supervised.instances());
    boolean everyNode = config.everyNode(name, type, supervised.everyNode());
    boolean autoStart =
        config.autoStart(name, type, supervised.autoStart()) && !supervised.onDemand();
    if (instances < 1) {
      objectTo(type, "has " + instances + " instances: at least 1 is needed, or autoStart = false");
    }
    if (everyNode && instances > 1) {
      objectTo(
          type,
          "has everyNode and " + instances
              + " instances: the two are mutually exclusive; remove one");
    }
    Optional<StateRules> state = new AnnotatedState(
            type, name, supervised, config, valueAdapters.definitions(), transactions)
        .rules(objection -> objectTo(type, objection));
    boolean entity = EntityType.of(type).isPresent();
    if (entity && state.isEmpty()) {
      objectTo(type, "is an entity, but has no state: put @Keep on the fields that it must retain");
    } else if (AnnotatedPolicy.sleeps(supervised) && state.isEmpty()) {
      String member = supervised.passivateAfter().isEmpty() ? "maxActive" : "passivateAfter";
      objectTo(type, "has " + member + ", but no state to restore: use expireAfter, or add @Keep");
    }
    BeanPolicy annotated =
        AnnotatedPolicy.of(supervised, config::value, objection -> objectTo(type, objection));
    if (entity) {
      annotated = AnnotatedPolicy.ofEntity(type, annotated, objection -> objectTo(type, objection));
    } else if (requireNonNull(types.get(type)).type().isAnnotationPresent(SupervisedEntity.class)) {
      objectTo(type, "has @SupervisedEntity only through an extension: put it on the class");
    }
    BeanPolicy policy =
        config.policy(name, type, annotated, AnnotatedPolicy.saysMostRestarts(supervised));
    AnnotatedPolicy.checkLabels(policy, everyNode, objection -> objectTo(type, objection));
    policy
        .onDemand()
        .ifPresent(
            demand -> AnnotatedPolicy.checkExpiry(demand, objection -> objectTo(type, objection)));
    Schedules schedules = Schedules.of(
        type, config::value, adapter.scheduleMappers(), objection -> objectTo(type, objection));
    unusableSchedules.put(type, schedules.hazards());
    return schedules.applyTo(new SupervisedBean(
        BeanNames.identity(type, name),
        type,
        instances,
        everyNode,
        autoStart,
        factory,
        policy,
        List.of(),
        List.of(),
        state,
        TimeLimits.NONE));
  }

  /** The beans of the application, and the built-in ones that it needs. */
  List<SupervisedBean> withBuiltIn(List<SupervisedBean> own, ConfigReader config) {
    List<SupervisedBean> all = new ArrayList<>(own);
    if (units.hasKeys()) {
      all.add(configured(
          UnitReceipt.class,
          BeanAnnotations.definition(UnitReceipt.class).orElseThrow(),
          config,
          InstanceFactory.of(UnitReceipt::new),
          Transactions.NONE));
    }
    return all;
  }

  private void objectTo(Class<?> type, String objection) {
    problems.add(ExtensionLog.LOG.notSupervisable(type.getName(), objection));
  }

  /** Logs what is legal in these beans but puts their state at risk. */
  void warn(List<SupervisedBean> configured, List<String> allowedClasses, ClassLoader loader) {
    Adapters adapters = new Adapters(valueAdapters.definitions(), loader);
    AllowList allowed = AllowList.of(types(), allowedClasses);
    for (SupervisedBean bean : configured) {
      String type = bean.type().getName();

      StateTypeCheck.warnings(bean.type(), allowed, adapters)
          .forEach(doubt -> ExtensionLog.LOG.stateInDoubt(type, doubt));
      StateTypeCheck.warnings(CalledMethods.of(bean.type()), allowed, adapters)
          .forEach(doubt -> ExtensionLog.LOG.signatureInDoubt(type, doubt));
    }
  }

  CodeInspection code() {
    return code;
  }

  private void inspect(List<SupervisedBean> configured, BeanManager container) {
    problems.addAll(code.inspectWorkflows(beans.keySet()));
    CodeInspection.Findings found =
        code.inspect(beans.keySet(), units::has, adapter.interceptsSelfInvocation());
    problems.addAll(found.refusals());
    problems.addAll(code.inspectStates(configured));

    types.forEach((type, declared) ->
        EjbConversion.objection(declared.type()).ifPresent(objection -> objectTo(type, objection)));
    for (SupervisedBean bean : configured) { // a disabled or replaced bean has no children
      AnnotatedType<?> type = requireNonNull(types.get(bean.type())).type();
      problems.addAll(unusableSchedules.getOrDefault(bean.type(), List.of()));
      new EjbConversion(type, bean.policy(), found.exceptions(), interceptors, container)
          .refusal()
          .ifPresent(problems::add);
    }
  }

  LibraryBeans libraries() {
    return libraries;
  }

  UnitBeans units() {
    return units;
  }

  AdapterBeans valueAdapters() {
    return valueAdapters;
  }

  List<Bean<?>> beans() {
    return List.copyOf(beans.values());
  }

  List<String> problems() {
    return List.copyOf(problems);
  }
}
