package io.supervised.engine.feature.unit;

import io.supervised.Child;
import io.supervised.engine.base.stub.StubClass;
import io.supervised.engine.call.CallRouter;
import io.supervised.engine.call.ChildReference;
import io.supervised.engine.child.bean.RecordMethods;
import io.supervised.engine.child.entity.Observation;
import io.supervised.engine.segment.Registrar;
import io.supervised.engine.segment.command.ChildOperations;
import io.supervised.engine.segment.command.OperationContext;
import io.supervised.engine.segment.command.RegistrarClient;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Predicate;

/** Reaches the records of entities through their registrars, and through calls. */
record ClusterRecords(OperationContext operations, RegistrarClient registrars, CallRouter router)
    implements EntityRecords {

  @Override
  public Optional<Observation> observe(
      String entity, boolean withState, Duration limit, Predicate<String> isItsBean) {
    Registrar.Observed answer = new ChildOperations(
            operations, registrars.within(limit), spec -> child(spec.name()))
        .observe(entity, withState);
    return Optional.ofNullable(answer.observation())
        .filter(seen -> seen.found().isEmpty() || isItsBean.test(answer.reply().detail()));
  }

  @Override
  public RecordMethods methodsOf(String entity) {
    return child(entity).proxy();
  }

  private Child<RecordMethods> child(String entity) {
    return new ChildReference<>(StubClass.of(RecordMethods.class), entity, any -> router);
  }

  @Override
  public boolean isCaller(String entity) {
    return router.isAwaitedBy(entity);
  }
}
