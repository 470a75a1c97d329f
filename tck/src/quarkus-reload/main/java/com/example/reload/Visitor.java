package com.example.reload;

import io.supervised.Keep;
import io.supervised.SupervisedEntity;

@SupervisedEntity
public class Visitor {
  @Keep
  private int count;

  public record Visit(String edition, int number) {}

  public Visit next() {
    return new Visit("edition-0", ++count);
  }
}
