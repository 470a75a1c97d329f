package io.supervised.engine.admin.operator;

import io.supervised.NotExecutedException;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.ledger.PendingDelivery;
import io.supervised.spi.OperatedUnder;
import io.supervised.spi.OperatorRules;
import io.supervised.spi.Superseded;
import java.lang.reflect.Constructor;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Applies the {@link OperatorRules} of the deployed entities to an operator's requests. Immutable. */
public final class LibraryRules {

  /** By the start of the names of an entity type. */
  private final Map<String, OperatorRules> byPrefix = new HashMap<>();

  /** The beginnings of the names of the entities that only keep the state of an earlier release. */
  private final Set<String> superseded = new HashSet<>();

  public LibraryRules(Collection<SupervisedBean> beans) {
    Map<Class<? extends OperatorRules>, OperatorRules> created = new HashMap<>();
    for (SupervisedBean bean : beans) {
      OperatedUnder declared = bean.type().getAnnotation(OperatedUnder.class);
      if (bean.type().isAnnotationPresent(Superseded.class)) {
        bean.entity().ifPresent(type -> superseded.add(type.prefix()));
      }
      if (declared != null) {
        bean.entity()
            .ifPresent(type -> byPrefix.put(
                type.prefix(), created.computeIfAbsent(declared.value(), LibraryRules::create)));
      }
    }
  }

  private static OperatorRules create(Class<? extends OperatorRules> type) {
    try {
      Constructor<? extends OperatorRules> constructor = type.getDeclaredConstructor();
      constructor.setAccessible(true);
      return constructor.newInstance();
    } catch (ReflectiveOperationException invalid) {
      throw new IllegalArgumentException(invalid);
    }
  }

  private Optional<OperatorRules> of(String child) {
    return Optional.ofNullable(byPrefix.get(prefixOf(child)));
  }

  private static String prefixOf(String child) {
    return child.substring(0, child.indexOf('/') + 1);
  }

  /** One for each library that has runs. */
  public List<OperatorRules.OfRuns> ofRuns() {
    return byPrefix.values().stream()
        .distinct()
        .filter(OperatorRules.OfRuns.class::isInstance)
        .map(OperatorRules.OfRuns.class::cast)
        .toList();
  }

  /** Empty if the child is no run. */
  Optional<OperatorRules.OfRuns> ofRun(String child) {
    return of(child)
        .filter(OperatorRules.OfRuns.class::isInstance)
        .map(OperatorRules.OfRuns.class::cast);
  }

  /** What is lost by the termination of a child, or of the entities whose names have this prefix. */
  public Optional<String> terminationWarning(String name) {
    return of(name).map(OperatorRules::terminationWarning);
  }

  /** Throws if a library refuses the termination of a child, or of the entities whose names have this prefix. */
  public void checkTermination(String name) {
    of(name).flatMap(rules -> rules.terminationRefusal(name)).ifPresent(refusal -> {
      throw new NotExecutedException(refusal);
    });
  }

  /** Whether lists leave out a child, or the entities whose names have this prefix. */
  public boolean isInternal(String name) {
    return superseded.contains(prefixOf(name))
        || of(name).filter(OperatorRules::isInternal).isPresent();
  }

  public boolean isNeeded(PendingDelivery delivery) {
    return needing(delivery).isPresent();
  }

  private Optional<OperatorRules> needing(PendingDelivery delivery) {
    return byPrefix.values().stream()
        .filter(rules -> rules.needs(delivery.messageType()))
        .findAny();
  }

  /** Whether the entity that has these deliveries is stuck. */
  boolean isStuck(List<PendingDelivery> deliveries) {
    return deliveries.stream().anyMatch(delivery -> delivery.parked() && isNeeded(delivery));
  }

  /** Throws if a library needs the delivery. */
  void checkDiscard(String child, PendingDelivery delivery) {
    needing(delivery).ifPresent(rules -> {
      throw new NotExecutedException(
          rules.discardRefusal(child, delivery.id(), delivery.receiver()));
    });
  }

  /** Throws if the change of a value would make a state disagree with its deliveries, which a replacement keeps. */
  void checkEdit(DeliveryEditor deliveries, String path) {
    String child = deliveries.child().name();
    of(child)
        .flatMap(rules -> rules.editRefusal(child, path, () -> isStuck(deliveries.list())))
        .ifPresent(refusal -> {
          throw new NotExecutedException(refusal);
        });
  }
}
