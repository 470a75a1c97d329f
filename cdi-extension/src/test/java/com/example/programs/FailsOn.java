package com.example.programs;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Marks the programs that an earlier release breaks or does not support. They are skipped only on that release. */
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.METHOD})
@ExtendWith(FailsOn.Condition.class)
@interface FailsOn {

  /** The commit of 0.1.0-M6. */
  String M6 = "52950ac9";

  /** The commit of 0.1.0-M7. */
  String M7 = "0b7fe460";

  /** The commit of 0.1.0-M8. */
  String M8 = "b355b744";

  String[] release();

  String because();

  final class Condition implements ExecutionCondition {
    @Override
    public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
      return context
          .getElement()
          .map(element -> element.getAnnotation(FailsOn.class))
          .filter(mark -> Stream.of(mark.release()).anyMatch(Deployment.RELEASE::startsWith))
          .map(mark -> ConditionEvaluationResult.disabled(mark.because()))
          .orElse(ConditionEvaluationResult.enabled("The program must pass."));
    }
  }
}
