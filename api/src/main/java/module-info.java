/** The application API of Supervised. */
@SuppressWarnings("module") // the engine depends on this module, so it is not present yet
module io.supervised {
  requires transitive jakarta.cdi;
  requires static transitive org.jspecify;

  exports io.supervised;
  exports io.supervised.event;
  exports io.supervised.spi;

  opens io.supervised to
      io.supervised.engine;
}
