package io.supervised.cdi.definition;

import static java.util.Objects.requireNonNull;

import io.supervised.engine.codec.EvolutionLog;
import io.supervised.engine.codec.adapter.AdapterDefinition;
import io.supervised.engine.codec.mapping.AdapterRules;
import io.supervised.spi.ValueAdapter;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.context.spi.CreationalContext;
import jakarta.enterprise.inject.AmbiguousResolutionException;
import jakarta.enterprise.inject.spi.Annotated;
import jakarta.enterprise.inject.spi.Bean;
import jakarta.enterprise.inject.spi.BeanManager;
import jakarta.inject.Singleton;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Collects the {@link ValueAdapter} beans of an application, and holds one instance of each. */
public final class AdapterBeans {
  private static final Set<Class<?>> SCOPES =
      Set.of(ApplicationScoped.class, Singleton.class, Dependent.class);

  private final Map<Bean<?>, Type> beans = new ConcurrentHashMap<>();
  private final List<AdapterDefinition> definitions = new CopyOnWriteArrayList<>();

  /**
   * Records an enabled bean if it is an adapter. Its bean types do not suffice, because {@code @Typed} restricts them, and the container
   * omits each type that has a wildcard.
   *
   * @param declaration its class or producer; null if the container shows none
   */
  public void see(Bean<?> bean, @Nullable Annotated declaration) {
    Stream.concat(
            bean.getTypes().stream()
                .filter(type -> AdapterDefinition.erasure(type) == ValueAdapter.class),
            Stream.ofNullable(declaration).map(Annotated::getBaseType))
        .filter(type -> ValueAdapter.class.isAssignableFrom(AdapterDefinition.erasure(type)))
        .findFirst()
        .ifPresent(type -> beans.put(bean, AdapterRules.supertypeOf(type)));
  }

  /** Defines the adapters once all beans are known, and returns their problems. An alternative replaces the other adapters of its type. */
  public List<String> define(BeanManager container) {
    Map<Bean<?>, AdapterDefinition> all = new LinkedHashMap<>();
    beans.entrySet().stream()
        .sorted(Comparator.comparing(entry -> entry.getKey().getBeanClass().getName()))
        .forEach(entry -> all.put(
            entry.getKey(),
            AdapterDefinition.of(
                entry.getKey().getBeanClass().getName(),
                entry.getValue(),
                new OneInstance(container, entry.getKey(), entry.getValue()))));
    List<String> problems = new ArrayList<>();
    all.forEach((bean, definition) -> {
      Set<Bean<?>> rivals = all.entrySet().stream()
          .filter(other -> other.getValue().type() == definition.type())
          .map(Map.Entry::getKey)
          .collect(Collectors.toSet());
      if (!isReplaced(bean, rivals, container)) {
        definitions.add(definition);
        if (!SCOPES.contains(bean.getScope())) {
          problems.add(EvolutionLog.LOG.invalidAdapter(
              definition.source(),
              "it is @" + bean.getScope().getSimpleName()
                  + ", but is also used outside requests. Make it @ApplicationScoped"));
        }
      }
    });
    problems.addAll(AdapterCheck.definitionErrors(definitions));
    return problems;
  }

  private static boolean isReplaced(Bean<?> bean, Set<Bean<?>> rivals, BeanManager container) {
    try {
      return rivals.size() > 1 && !bean.equals(container.resolve(rivals));
    } catch (AmbiguousResolutionException reportedAsDuplicates) {
      return false;
    }
  }

  public List<AdapterDefinition> definitions() {
    return List.copyOf(definitions);
  }

  /** Creates the instances on a thread of the application, so that a mistake fails the start instead of the first call. */
  public void start() {
    definitions.forEach(definition -> requireNonNull(definition.instance().get()));
  }

  /** Bypasses the client proxy, because the last snapshots may be taken while the application's context ends. */
  private static final class OneInstance implements Supplier<ValueAdapter<?, ?>> {
    private final BeanManager container;
    private final Bean<?> bean;
    private final Type type;
    private volatile @Nullable ValueAdapter<?, ?> instance;

    OneInstance(BeanManager container, Bean<?> bean, Type type) {
      this.container = container;
      this.bean = bean;
      this.type = bean.getTypes().contains(type) ? type : Object.class;
    }

    @Override
    public ValueAdapter<?, ?> get() {
      ValueAdapter<?, ?> known = instance;
      return known == null ? createOnce() : known;
    }

    private synchronized ValueAdapter<?, ?> createOnce() {
      ValueAdapter<?, ?> known = instance;
      if (known == null) {
        known = (ValueAdapter<?, ?>) create(bean);
        instance = known;
      }
      return known;
    }

    private <T> Object create(Bean<T> typed) {
      CreationalContext<T> creation = container.createCreationalContext(typed);
      return container.isNormalScope(typed.getScope())
          ? container.getContext(typed.getScope()).get(typed, creation)
          : container.getReference(typed, type, creation);
    }
  }
}
