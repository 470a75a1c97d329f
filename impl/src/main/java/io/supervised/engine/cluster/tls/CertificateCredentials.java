package io.supervised.engine.cluster.tls;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLContext;

/** Credentials from the files of a certificate. */
public interface CertificateCredentials extends Credentials {

  CertificateFiles.Format format();

  SSLContext context(CertifiedKey identity) throws GeneralSecurityException, IOException;

  @Override
  default Content read() throws IOException {
    List<ByteBuffer> bytes = new ArrayList<>();
    for (Path file : format().files()) {
      bytes.add(ByteBuffer.wrap(CredentialFiles.read(file)));
    }
    return new Contents(this, bytes);
  }

  /** Equal as long as the files have the same bytes. */
  record Contents(CertificateCredentials source, List<ByteBuffer> bytes) implements Content {

    @Override
    public SSLContext context(String node) throws GeneralSecurityException, IOException {
      return source.context(identity());
    }

    @Override
    public Optional<Instant> expiry() throws GeneralSecurityException, IOException {
      return Optional.of(identity().expiry());
    }

    private CertifiedKey identity() throws GeneralSecurityException, IOException {
      return source.format().identity(bytes.stream().map(ByteBuffer::array).toList());
    }
  }
}
