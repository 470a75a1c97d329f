package com.example.reload;

import com.example.reload.Visitor.Visit;
import io.supervised.SupervisedEntity;
import io.supervised.workflow.Steps;
import io.supervised.workflow.Workflow;

@SupervisedEntity
public class Tour extends Workflow<Visit, Visit> {
  @Override
  protected Visit run(Steps steps, Visit visit) {
    return steps.call("echo", key -> visit);
  }
}
