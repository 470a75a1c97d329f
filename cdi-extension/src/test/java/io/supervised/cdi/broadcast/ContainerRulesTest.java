package io.supervised.cdi.broadcast;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.event.Event;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.Default;
import jakarta.enterprise.inject.literal.NamedLiteral;
import jakarta.enterprise.inject.se.SeContainer;
import jakarta.enterprise.inject.se.SeContainerInitializer;
import jakarta.enterprise.inject.spi.AfterBeanDiscovery;
import jakarta.enterprise.inject.spi.EventMetadata;
import jakarta.enterprise.inject.spi.Extension;
import jakarta.enterprise.util.TypeLiteral;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.io.Serializable;
import java.lang.annotation.Annotation;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tags select the observers that the container selects, for each pair of an event and an observer. */
@SuppressWarnings("rawtypes") // raw observed types have rules of their own
class ContainerRulesTest {

  interface Change<T> {}

  record Paid() implements Change<String> {}

  record Box<T>(T content) implements Change<T> {}

  record Batch() implements Change<Batch[]> {}

  private static final List<Type> OBSERVED = Stream.<TypeLiteral<?>>of(
          new TypeLiteral<Object>() {},
          new TypeLiteral<Serializable>() {},
          new TypeLiteral<Number>() {},
          new TypeLiteral<Paid>() {},
          new TypeLiteral<Change>() {},
          new TypeLiteral<Change<?>>() {},
          new TypeLiteral<Change<Object>>() {},
          new TypeLiteral<Change<String>>() {},
          new TypeLiteral<Change<CharSequence>>() {},
          new TypeLiteral<Change<Batch[]>>() {},
          new TypeLiteral<Change<List>>() {},
          new TypeLiteral<Box<List>>() {},
          new TypeLiteral<Box<Collection>>() {},
          new TypeLiteral<Box<List<String>>>() {},
          new TypeLiteral<Box<List<Object>>>() {},
          new TypeLiteral<Map<List, Box<List<String>>>>() {},
          new TypeLiteral<Map<List<String>, Box<List>>>() {},
          new TypeLiteral<Map<String, Box>>() {},
          new TypeLiteral<Object[]>() {},
          new TypeLiteral<Object[][]>() {},
          new TypeLiteral<Serializable[]>() {},
          new TypeLiteral<CharSequence[]>() {},
          new TypeLiteral<CharSequence[][]>() {},
          new TypeLiteral<Comparable<String>[]>() {},
          new TypeLiteral<Change[]>() {},
          new TypeLiteral<Change<String>[]>() {},
          new TypeLiteral<Integer[]>() {},
          new TypeLiteral<int[]>() {})
      .map(TypeLiteral::getType)
      .toList();

  private static final List<Consumer<Event<Object>>> FIRINGS = List.of(
      events -> events.fire(1),
      events -> events.fire(new Paid()),
      events -> events.fire(new Batch()),
      events -> events.fire(new Paid[0]),
      events -> events.fire(new String[0]),
      events -> events.fire(new String[0][]),
      events -> events.fire(new int[0]),
      events -> events.fire(new int[0][]),
      events ->
          events.select(new TypeLiteral<Change<List<String>>>() {}).fire(new Box<>(List.of())),
      events -> events
          .select(new TypeLiteral<Map<List<String>, Box<List<String>>>>() {})
          .fire(new HashMap<>()));

  record Observer(Type type, Set<Annotation> qualifiers) {}

  @Dependent
  static class Senders {
    @Inject
    Event<Object> unqualified;

    @Inject
    @Named("urgent")
    Event<Object> qualified;
  }

  static class Observers implements Extension {
    final List<Observer> all = new ArrayList<>();
    final Set<Observer> byContainer = new HashSet<>();
    final Set<Observer> byTags = new HashSet<>();
    final EventTags tags = new EventTags();

    void add(@Observes AfterBeanDiscovery discovery) {
      Annotation urgent = NamedLiteral.of("urgent");
      for (Type type : OBSERVED) {
        all.add(new Observer(type, Set.of(urgent)));
        all.add(new Observer(type, Set.of(urgent, Default.Literal.INSTANCE)));
      }
      all.forEach(observer -> discovery
          .addObserverMethod()
          .observedType(observer.type())
          .qualifiers(observer.qualifiers())
          .notifyWith(event -> byContainer.add(observer)));
      discovery
          .addObserverMethod()
          .observedType(Object.class)
          .qualifiers(urgent)
          .notifyWith(event -> resolve(event.getEvent(), event.getMetadata()));
    }

    private void resolve(Object event, EventMetadata metadata) {
      Set<String> fired = tags.ofEvent(event, metadata.getType(), metadata.getQualifiers());
      all.stream()
          .filter(each -> fired.containsAll(
              EventTags.ofObserver(each.type(), each.qualifiers()).orElseThrow()))
          .forEach(byTags::add);
    }
  }

  @Test
  void tags_and_container_agree() {
    Observers observers = new Observers();
    try (SeContainer container = SeContainerInitializer.newInstance()
        .disableDiscovery()
        .addExtensions(observers)
        .addBeanClasses(Senders.class)
        .initialize()) {
      Senders senders = container.select(Senders.class).get();
      for (Event<Object> events :
          List.of(senders.qualified, senders.unqualified.select(NamedLiteral.of("urgent")))) {
        for (Consumer<Event<Object>> firing : FIRINGS) {
          observers.byContainer.clear();
          observers.byTags.clear();

          firing.accept(events);

          assertThat(observers.byTags)
              .as("event %d", FIRINGS.indexOf(firing))
              .isNotEmpty()
              .containsExactlyInAnyOrderElementsOf(observers.byContainer);
        }
      }
    }
  }
}
