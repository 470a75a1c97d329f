package hello.locks;

import jakarta.enterprise.context.ApplicationScoped;

@ApplicationScoped
public class Warehouse {

  public long countAll() throws InterruptedException {
    return 1200;
  }

  public long count(String item) throws InterruptedException {
    return 40;
  }
}
