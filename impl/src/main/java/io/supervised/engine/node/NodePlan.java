package io.supervised.engine.node;

import io.supervised.engine.base.failure.ProductClasses;
import io.supervised.engine.base.format.FormatGate;
import io.supervised.engine.base.reflect.ModuleClasses;
import io.supervised.engine.call.CallOptions;
import io.supervised.engine.call.ChildReferences;
import io.supervised.engine.call.broadcast.Subscriptions;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.codec.Codec;
import io.supervised.engine.codec.References;
import io.supervised.engine.codec.allow.AllowList;
import io.supervised.engine.codec.mapping.CallValues;
import io.supervised.engine.codec.reflect.SignatureClosure;
import io.supervised.engine.codec.tree.CarriedFields;
import io.supervised.engine.node.event.SupervisorListener;
import io.supervised.engine.node.options.Configuration;
import io.supervised.engine.operator.NodeOperator;
import io.supervised.engine.segment.Registrar;
import io.supervised.engine.segment.command.ClusterRollout;
import io.supervised.engine.segment.placement.PlacementOptions;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The definition of a node, shared by all its incarnations.
 *
 * @param references the references that represent children in arguments and results
 * @param loader the context class loader of all threads that run user code
 */
public record NodePlan(
    Configuration configuration,
    List<SupervisedBean> beans,
    SupervisorListener listener,
    ClassLoader loader,
    References references,
    Subscriptions subscriptions,

    CarriedFields carried) {

  public NodePlan {
    beans = references instanceof ChildReferences children
        ? beans.stream().map(children::track).toList()
        : List.copyOf(beans);
  }

  /** The placement options, extended to announce the beans of this node. */
  PlacementOptions placement() {
    return ClusterRollout.announce(configuration.placement(), beans);
  }

  /**
   * The class loaders of the application: a server may use different ones for its threads and its classes. The beans of Supervised and
   * of libraries do not count, because their loader may outlive the application.
   */
  Set<ClassLoader> applicationLoaders() {
    Set<ClassLoader> loaders = new HashSet<>(Set.of(loader));
    calledTypes()
        .filter(type -> !ProductClasses.contains(type.getName()))
        .map(Class::getClassLoader)
        .filter(Objects::nonNull) // the JDK's own
        .forEach(loaders::add);
    return loaders;
  }

  private Stream<Class<?>> calledTypes() {
    return Stream.concat(
        beans.stream().map(SupervisedBean::type), configuration.calls().handlers().stream());
  }

  /** The codec for the arguments and results of bean methods and registrars. */
  Codec codec(FormatGate formats) {
    return codec(configuration.calls().maxBytes(), formats, Set.of());
  }

  /** The codec for states, which also allows the types of durable events. */
  Codec stateCodec(FormatGate formats) {
    return codec(
        configuration.supervision().maxState(), formats, subscriptions.durable().types());
  }

  /** The codec for cluster-wide events, which also allows their types. */
  Codec eventCodec(FormatGate formats) {
    return codec(configuration.calls().maxBytes(), formats, subscriptions.types());
  }

  /** The codec for bytes that are only compared, which therefore have no limit of size or classes. */
  public Codec comparingCodec() {
    return new Codec(
            AllowList.unrestricted(),
            configuration.calls().adapters(),
            ModuleClasses.of(loader, calledTypes().toList()),
            Integer.MAX_VALUE,
            references)
        .with(() -> FormatGate.CURRENT, CallValues::new);
  }

  /** A codec with a size limit, which also allows further types. */
  public Codec codec(int maxBytes, FormatGate formats, Set<Type> further) {
    CallOptions options = configuration.calls();
    List<Class<?>> types = calledTypes().toList();
    List<Class<?>> called = new ArrayList<>(types);
    called.add(Registrar.class);
    called.add(NodeOperator.class);
    Set<Class<? extends Throwable>> kept =
        beans.stream().flatMap(bean -> bean.policy().keepOn().stream()).collect(Collectors.toSet());
    AllowList allowed = AllowList.of(called, options.allowed())
        .withExceptionsInArchivesOf(types)
        .withExceptions(kept)
        .withTypes(further);
    List<Class<?>> known = new ArrayList<>(types);
    known.addAll(SignatureClosure.ofNamed(further));
    return new Codec(
            allowed, options.adapters(), ModuleClasses.of(loader, known), maxBytes, references)
        .with(formats, CallValues::new, carried);
  }
}
