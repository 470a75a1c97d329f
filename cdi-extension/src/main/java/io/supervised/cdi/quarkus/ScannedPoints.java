package io.supervised.cdi.quarkus;

import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.build.compatible.spi.Parameters;
import jakarta.enterprise.inject.build.compatible.spi.SyntheticBeanCreator;
import jakarta.enterprise.inject.spi.Annotated;
import jakarta.enterprise.inject.spi.Bean;
import jakarta.enterprise.inject.spi.InjectionPoint;
import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Modifier;
import java.lang.reflect.Parameter;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The injection points that the {@link InjectionPointScanner} selected. Quarkus discards its own model of them after the build. */
public record ScannedPoints(List<InjectionPoint> all) {

  static final String LOCATIONS = "locations";

  static String location(String owner, String field) {
    return owner + "#" + field;
  }

  static String location(String owner, String method, List<String> parameterTypes, int position) {
    return location(owner, method + parameterTypes + position);
  }

  /** Finds the fields and parameters at the recorded locations. */
  public static class Creator implements SyntheticBeanCreator<ScannedPoints> {

    @Override
    public ScannedPoints create(Instance<Object> lookup, Parameters parameters) {
      List<String> locations = List.of(parameters.get(LOCATIONS, String[].class));
      Map<String, InjectionPoint> points = new TreeMap<>();
      locations.stream()
          .map(location -> location.substring(0, location.indexOf('#')))
          .distinct()
          .forEach(owner -> collect(ApplicationClasses.load(owner), points));
      points.keySet().retainAll(Set.copyOf(locations));
      return new ScannedPoints(List.copyOf(points.values()));
    }

    private static void collect(Class<?> owner, Map<String, InjectionPoint> points) {
      for (Field field : owner.getDeclaredFields()) {
        points.put(
            location(owner.getName(), field.getName()),
            new ReflectedPoint(field, field, field.getGenericType()));
      }
      List<Executable> methods = new ArrayList<>(List.of(owner.getDeclaredMethods()));
      methods.addAll(List.of(owner.getDeclaredConstructors()));
      for (Executable method : methods) {
        List<String> types =
            Stream.of(method.getParameterTypes()).map(Class::getTypeName).toList();
        Parameter[] parameters = method.getParameters();
        for (int i = 0; i < parameters.length; i++) {
          points.put(
              location(owner.getName(), method.getName(), types, i),
              new ReflectedPoint(method, parameters[i], parameters[i].getParameterizedType()));
        }
      }
    }
  }

  private record ReflectedPoint(Member getMember, AnnotatedElement element, Type getType)
      implements InjectionPoint, ReflectedElement {

    @Override
    public Type getBaseType() {
      return getType;
    }

    @Override
    public Set<Annotation> getQualifiers() {
      return ReflectedElement.qualifiers(element);
    }

    @Override
    public @Nullable Bean<?> getBean() {
      return null;
    }

    @Override
    public Annotated getAnnotated() {
      return this;
    }

    @Override
    public boolean isDelegate() {
      return false;
    }

    @Override
    public boolean isTransient() {
      return getMember instanceof Field && Modifier.isTransient(getMember.getModifiers());
    }
  }
}
