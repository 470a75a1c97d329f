package io.supervised.engine.cluster.tls;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.Base64;
import java.util.List;
import java.util.stream.Stream;
import javax.security.auth.x500.X500Principal;
import org.wildfly.security.x500.GeneralName;
import org.wildfly.security.x500.X500;
import org.wildfly.security.x500.cert.BasicConstraintsExtension;
import org.wildfly.security.x500.cert.ExtendedKeyUsageExtension;
import org.wildfly.security.x500.cert.SubjectAlternativeNamesExtension;
import org.wildfly.security.x500.cert.X509CertificateBuilder;

/** A company's certificate authority, which signs for many applications. */
public final class TestCertificateAuthority {

  public static final Duration A_DAY = Duration.ofDays(1);

  private final X500Principal name;
  private final KeyPair keys;
  public final X509Certificate certificate;

  /** A certificate and its key. */
  public record Issued(X509Certificate certificate, PrivateKey key) {}

  public TestCertificateAuthority(String name) throws GeneralSecurityException {
    this.name = new X500Principal("CN=" + name);
    this.keys = pair("RSA");
    this.certificate = builder(this.name, keys, A_DAY)
        .addExtension(new BasicConstraintsExtension(true, true, -1))
        .build();
  }

  public static KeyPair pair(String algorithm) throws GeneralSecurityException {
    KeyPairGenerator generator = KeyPairGenerator.getInstance(algorithm);
    generator.initialize(algorithm.equals("EC") ? 256 : 2_048);
    return generator.generateKeyPair();
  }

  private X509CertificateBuilder builder(X500Principal subject, KeyPair of, Duration validity) {
    ZonedDateTime now = ZonedDateTime.now(ZoneOffset.UTC);
    return new X509CertificateBuilder()
        .setIssuerDn(name)
        .setSubjectDn(subject)
        .setPublicKey(of.getPublic())
        .setSigningKey(keys.getPrivate())
        .setSignatureAlgorithmName("SHA256withRSA")
        .setNotValidBefore(now.minus(A_DAY).minus(A_DAY))
        .setNotValidAfter(now.plus(validity));
  }

  /** Issues a certificate for a host; an expired one if the validity is negative. */
  public Issued issue(String host, KeyPair of, Duration validity) throws GeneralSecurityException {
    return issue(host, of, validity, List.of(X500.OID_KP_SERVER_AUTH, X500.OID_KP_CLIENT_AUTH));
  }

  Issued issue(String host, KeyPair of, Duration validity, List<String> uses)
      throws GeneralSecurityException {
    X509Certificate issued = builder(new X500Principal("CN=" + host), of, validity)
        .addExtension(
            new SubjectAlternativeNamesExtension(false, List.of(new GeneralName.DNSName(host))))
        .addExtension(new ExtendedKeyUsageExtension(false, uses))
        .build();
    return new Issued(issued, of.getPrivate());
  }

  /** Writes the files of a node that has this certificate and trusts this authority. */
  public PemFiles files(Path folder, Issued issued) throws IOException, GeneralSecurityException {
    PemFiles files = new PemFiles(
        folder.resolve("tls.crt"), folder.resolve("tls.key"), folder.resolve("ca.crt"));
    Files.writeString(
        files.certificate(), pem("CERTIFICATE", issued.certificate().getEncoded()));
    Files.writeString(files.key(), pem("PRIVATE KEY", issued.key().getEncoded()));
    Files.writeString(files.trust(), pem("CERTIFICATE", certificate.getEncoded()));
    return files;
  }

  public static String pem(String label, byte[]... contents) {
    Base64.Encoder encoder = Base64.getMimeEncoder(64, new byte[] {'\n'});
    StringBuilder text = new StringBuilder();
    Stream.of(contents)
        .forEach(content -> text.append("-----BEGIN ")
            .append(label)
            .append("-----\n")
            .append(encoder.encodeToString(content))
            .append("\n-----END ")
            .append(label)
            .append("-----\n"));
    return text.toString();
  }
}
