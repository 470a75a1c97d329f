package io.supervised.cdi.server;

import io.supervised.cdi.log.ExtensionLog;
import io.supervised.spi.DataGrid;
import jakarta.enterprise.inject.AmbiguousResolutionException;
import jakarta.enterprise.inject.spi.Bean;
import jakarta.enterprise.inject.spi.BeanManager;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Supplies the application's {@link DataGrid} bean, or null if there is none. It is looked up on first use, by its qualifier alone, since
 * only the engine depends on Infinispan. Thread-safe.
 */
public final class ApplicationDataGrid implements Supplier<@Nullable Object> {

  private final BeanManager container;
  private @Nullable ContainerObject<?> found;

  public ApplicationDataGrid(BeanManager container) {
    this.container = container;
  }

  @Override
  public synchronized @Nullable Object get() {
    if (found == null) {
      Bean<?> bean = find();
      found = bean == null ? null : new ContainerObject<>(container, bean, Object.class);
    }
    return found == null ? null : found.get();
  }

  private @Nullable Bean<?> find() {
    Set<Bean<?>> beans = container.getBeans(Object.class, DataGrid.Literal.INSTANCE);
    if (beans.isEmpty()) {
      return null;
    }
    try {
      Bean<?> bean = container.resolve(beans);
      if (container.isNormalScope(bean.getScope())) {
        throw ExtensionLog.LOG.proxiedDataGrid(bean.toString(), bean.getScope().getSimpleName());
      }
      return bean;
    } catch (AmbiguousResolutionException several) {
      throw ExtensionLog.LOG.severalDataGrids(
          beans.stream().map(Bean::toString).sorted().toList());
    }
  }

  public synchronized void release() {
    if (found != null) {
      found.release();
      found = null;
    }
  }
}
