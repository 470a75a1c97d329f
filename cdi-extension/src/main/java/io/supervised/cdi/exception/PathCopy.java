package io.supervised.cdi.exception;

import static java.lang.annotation.ElementType.METHOD;

import jakarta.validation.ElementKind;
import jakarta.validation.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The property path of a {@link ViolationCopy}. JAX-RS chooses between HTTP 400 and 500 by the kinds of its nodes. */
record PathCopy(Description description) implements Path {

  static Map<String, ?> describe(Path path, Predicate<Object> serializable) {
    List<Map<String, ?>> nodes = new ArrayList<>();
    path.forEach(node -> nodes.add(describe(node, serializable)));
    return Map.of("text", path.toString(), "nodes", nodes);
  }

  private static Map<String, ?> describe(Path.Node node, Predicate<Object> serializable) {
    Map<String, Object> fields = new HashMap<>();
    fields.put("text", node.toString());
    fields.put("name", node.getName());
    fields.put("kind", node.getKind().name());
    fields.put("inIterable", node.isInIterable());
    fields.put("index", node.getIndex());
    Optional.ofNullable(node.getKey())
        .ifPresent(key -> fields.put("key", serializable.test(key) ? key : key.toString()));
    switch (node.getKind()) {
      case METHOD ->
        fields.put("parameters", Description.names(node.as(MethodNode.class).getParameterTypes()));
      case CONSTRUCTOR ->
        fields.put(
            "parameters", Description.names(node.as(ConstructorNode.class).getParameterTypes()));
      case PARAMETER -> fields.put("parameter", node.as(ParameterNode.class).getParameterIndex());
      case BEAN -> {
        BeanNode bean = node.as(BeanNode.class);
        putContainer(fields, bean.getContainerClass(), bean.getTypeArgumentIndex());
      }
      case PROPERTY -> {
        PropertyNode property = node.as(PropertyNode.class);
        putContainer(fields, property.getContainerClass(), property.getTypeArgumentIndex());
      }
      case CONTAINER_ELEMENT -> {
        ContainerElementNode element = node.as(ContainerElementNode.class);
        putContainer(fields, element.getContainerClass(), element.getTypeArgumentIndex());
      }
      case RETURN_VALUE, CROSS_PARAMETER -> {}
    }
    return fields;
  }

  private static void putContainer(
      Map<String, Object> fields, @Nullable Class<?> container, Integer typeArgument) {
    if (container != null) {
      fields.put("container", container.getName());
      fields.put("typeArgument", typeArgument);
    }
  }

  @Override
  public Iterator<Path.Node> iterator() {
    return description.parts("nodes").stream().<Path.Node>map(NodeCopy::new).iterator();
  }

  @Override
  public String toString() {
    return description.get("text", String.class);
  }

  private record NodeCopy(Description node)
      implements MethodNode,
          ConstructorNode,
          ParameterNode,
          CrossParameterNode,
          ReturnValueNode,
          BeanNode,
          PropertyNode,
          ContainerElementNode {

    @Override
    public @Nullable String getName() {
      return node.find("name", String.class);
    }

    @Override
    public boolean isInIterable() {
      return node.get("inIterable", Boolean.class);
    }

    @Override
    public @Nullable Integer getIndex() {
      return node.find("index", Integer.class);
    }

    @Override
    public @Nullable Object getKey() {
      return node.find("key", Object.class);
    }

    @Override
    public ElementKind getKind() {
      return ElementKind.valueOf(node.get("kind", String.class));
    }

    @Override
    public <T extends Path.Node> T as(Class<T> type) {
      return type.cast(this);
    }

    @Override
    public List<Class<?>> getParameterTypes() {
      return node.types("parameters");
    }

    @Override
    public int getParameterIndex() {
      return node.get("parameter", Integer.class);
    }

    @Override
    public @Nullable Class<?> getContainerClass() {
      return node.fields().containsKey("container") ? node.type("container") : null;
    }

    @Override
    public @Nullable Integer getTypeArgumentIndex() {
      return node.find("typeArgument", Integer.class);
    }

    @Override
    public String toString() {
      return node.get("text", String.class);
    }
  }
}
