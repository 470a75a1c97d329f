package io.supervised.workflow;

import io.supervised.DeliveryPolicy;
import io.supervised.Keep;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Checks the classes of workflows, and the names that they use. */
final class WorkflowRules {

  private static final ClassValue<List<Field>> DATA_FIELDS = new ClassValue<>() {
    @Override
    protected List<Field> computeValue(Class<?> workflow) {
      if (workflow.getAnnotation(DeliveryPolicy.class).maxAttempts() != 1) {
        throw Messages.ownAttempts(workflow);
      }
      List<Field> fields = new ArrayList<>();
      for (Class<?> type = workflow; type != Workflow.class; type = type.getSuperclass()) {
        for (Field field : type.getDeclaredFields()) {
          if (field.isAnnotationPresent(Keep.class)) {
            throw Messages.keptField(field);
          } else if (!Values.isInjected(field) && Values.isData(field)) {
            fields.add(field);
          }
        }
      }
      return fields;
    }
  };

  private static final ClassValue<ExpectedType> INPUT = new ClassValue<>() {
    @Override
    protected ExpectedType computeValue(Class<?> workflow) {
      ExpectedType type = new ExpectedType(workflow, List.of());
      while (type.raw() != Workflow.class) {
        type = type.resolve(type.raw().getGenericSuperclass());
      }
      return type.resolve(Workflow.class.getTypeParameters()[0]);
    }
  };

  private WorkflowRules() {}

  static void check(Class<?> workflow) {
    var _ = dataFields(workflow);
  }

  /** The fields in which a workflow could keep data by mistake. Throws if the class is invalid. */
  static List<Field> dataFields(Class<?> workflow) {
    return DATA_FIELDS.get(workflow);
  }

  static ExpectedType inputOf(Class<?> workflow) {
    return INPUT.get(workflow);
  }

  static void checkName(@Nullable String name) {
    if (name == null || name.isBlank() || name.length() > Steps.MAX_NAME_LENGTH) {
      throw Messages.invalidName(name);
    }
  }
}
