package io.supervised.cdi.ejb;

import io.supervised.AfterRestore;
import io.supervised.BeforeLastSnapshot;
import io.supervised.Receive;
import io.supervised.Supervised;
import io.supervised.SupervisedEntity;
import io.supervised.engine.base.stub.BeanAnnotations;
import io.supervised.engine.base.stub.Declarations;
import jakarta.annotation.PostConstruct;
import jakarta.annotation.PreDestroy;
import jakarta.annotation.Resource;
import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Finds the elements of {@link Replacements} in a supervised class or an interceptor class, and in its supertypes. */
record DeclarationEdits(Class<?> type) {

  private static final Set<String> PACKAGES =
      Set.of(EjbApi.PACKAGE, "jakarta.interceptor", "jakarta.annotation.security");

  Stream<Edit> edits() {
    return Stream.<Stream<? extends AnnotatedElement>>of(
            Declarations.typesOf(type).stream(),
            BeanClass.fieldsOf(type),
            BeanClass.methodsOf(type).stream())
        .<AnnotatedElement>flatMap(places -> places)
        .flatMap(place -> Stream.of(callbackInterface(place), resources(place), annotations(place))
            .flatMap(edits -> edits));
  }

  private static Stream<String> find(Map<String, String> table, Class<?> element) {
    return PACKAGES.contains(element.getPackageName())
        ? Stream.ofNullable(table.get(element.getSimpleName()))
        : Stream.empty();
  }

  private Stream<Edit> callbackInterface(AnnotatedElement place) {
    return place instanceof Class<?> callbacks
        ? find(Replacements.INTERFACES, callbacks)
            .map(found -> new Edit(
                type,
                "the methods of " + callbacks.getSimpleName() + " are never called; " + found))
        : Stream.empty();
  }

  private static Stream<Edit> resources(AnnotatedElement place) {
    return Stream.of(place.getDeclaredAnnotationsByType(Resource.class))
        .<Class<?>>map(resource -> typeOf(resource, place))
        .flatMap(resource -> find(Replacements.RESOURCES, resource)
            .map(found -> new Edit(
                place,
                "@Resource " + resource.getSimpleName()
                    + " exists only in an EJB, so the child can fail to start; " + found)));
  }

  private static Class<?> typeOf(Resource resource, AnnotatedElement place) {
    if (resource.type() != Object.class) {
      return resource.type();
    } else if (place instanceof Method setter && setter.getParameterCount() == 1) {
      return setter.getParameterTypes()[0];
    }
    return place instanceof Field field ? field.getType() : Object.class;
  }

  private Stream<Edit> annotations(AnnotatedElement place) {
    return Stream.of(place.getDeclaredAnnotations()).flatMap(annotation -> {
      String name = annotation.annotationType().getSimpleName();
      return find(Replacements.ANNOTATIONS, annotation.annotationType())
          .filter(found -> countsInEjb(place) && !isRedundant(annotation, place))
          .map(found -> new Edit(place, "@" + name + " is ignored; " + found));
    });
  }

  /** An EJB container also ignores these annotations on a supertype, and on the methods of an interface. */
  private boolean countsInEjb(AnnotatedElement place) {
    return place instanceof Member member
        ? !member.getDeclaringClass().isInterface()
        : place.equals(type);
  }

  private boolean isRedundant(Annotation annotation, AnnotatedElement place) {
    return switch (annotation.annotationType().getSimpleName()) {
      case "Timeout" ->
        place.isAnnotationPresent(Receive.class) || BeanClass.isScheduled((Method) place);
      case "PostActivate" ->
        place.isAnnotationPresent(AfterRestore.class)
            || place.isAnnotationPresent(PostConstruct.class);
      case "PrePassivate" ->
        place.isAnnotationPresent(BeforeLastSnapshot.class)
            || place.isAnnotationPresent(PreDestroy.class);
      case "DependsOn" ->
        BeanAnnotations.definition(type).filter(own -> !own.group().isEmpty()).isPresent();
      case "StatefulTimeout" ->
        EjbApi.read(annotation, "value").equals("-1")
            || BeanAnnotations.entity(type)
                .map(SupervisedEntity::expireAfter)
                .or(() -> BeanAnnotations.definition(type).map(Supervised::expireAfter))
                .filter(time -> !time.isEmpty())
                .isPresent();
      default -> false;
    };
  }
}
