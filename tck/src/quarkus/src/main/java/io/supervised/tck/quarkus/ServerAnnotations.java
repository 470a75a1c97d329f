package io.supervised.tck.quarkus;

import io.supervised.tck.application.web.AnswerBean;
import io.supervised.tck.application.web.Greeter;
import io.supervised.tck.application.web.bank.Purse;
import io.supervised.tck.application.web.bank.Teller;
import jakarta.annotation.Resource;
import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.inject.build.compatible.spi.BuildCompatibleExtension;
import jakarta.enterprise.inject.build.compatible.spi.ClassConfig;
import jakarta.enterprise.inject.build.compatible.spi.Enhancement;
import jakarta.inject.Inject;

/** Replaces the annotations of the shared application that only an application server understands. */
public class ServerAnnotations implements BuildCompatibleExtension {

  @Enhancement(types = {AnswerBean.class, Greeter.class})
  public void sessionBean(ClassConfig type) {
    type.addAnnotation(Dependent.class);
  }

  @Enhancement(types = {Purse.class, Teller.class})
  public void resources(ClassConfig type) {
    type.fields().stream()
        .filter(field -> field.info().hasAnnotation(Resource.class))
        .forEach(field -> field.removeAllAnnotations().addAnnotation(Inject.class));
  }
}
