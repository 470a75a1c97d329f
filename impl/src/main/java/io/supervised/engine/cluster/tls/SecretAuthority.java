package io.supervised.engine.cluster.tls;

import java.io.IOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.MessageDigest;
import java.security.PublicKey;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Date;
import java.util.List;
import javax.crypto.Mac;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;
import javax.crypto.spec.SecretKeySpec;
import javax.net.ssl.SSLContext;
import javax.security.auth.x500.X500Principal;
import org.wildfly.security.x500.cert.X509CertificateBuilder;

/**
 * Issues and verifies certificates with a shared secret instead of a CA signature. The serial number of each is a MAC over its
 * name, key and dates, which cannot be computed without the secret. TLS proves that the certificate's holder has the key.
 *
 * <p>Any client that connects sees a certificate and can test guessed secrets against it, so the MAC keys are slow to derive.
 */
final class SecretAuthority {

  private static final int ROUNDS = 210_000;
  private static final int KEY_BITS = 256;
  private static final int MAC_BYTES = 19; // a serial number is positive, with at most 20 bytes
  private static final String MAC_ALGORITHM = "HmacSHA256";

  /** The tolerated clock skew. */
  private static final Duration MAX_CLOCK_SKEW = Duration.ofDays(1);

  /** A node renews its certificate long before this time has elapsed. */
  private static final Duration VALIDITY = Duration.ofDays(7);

  private final List<SecretKeySpec> keys;

  /** Issues certificates with the first key, and accepts those of all keys. */
  SecretAuthority(List<SecretKeySpec> keys) {
    this.keys = keys;
  }

  static SecretKeySpec derive(String secret, String cluster) throws GeneralSecurityException {
    byte[] salt = ("supervised " + cluster).getBytes(StandardCharsets.UTF_8);
    PBEKeySpec spec = new PBEKeySpec(secret.toCharArray(), salt, ROUNDS, KEY_BITS);
    SecretKeyFactory derivation = SecretKeyFactory.getInstance("PBKDF2WithHmacSHA512");
    return new SecretKeySpec(derivation.generateSecret(spec).getEncoded(), MAC_ALGORITHM);
  }

  SSLContext context(String node, Clock clock) throws GeneralSecurityException, IOException {
    KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
    generator.initialize(new ECGenParameterSpec("secp256r1"));
    KeyPair pair = generator.generateKeyPair();
    X509Certificate certificate = certificate(node, pair, clock.instant());
    return TlsContextFactory.of(
        pair.getPrivate(), List.of(certificate), (chain, type, isClient) -> check(chain, clock));
  }

  private X509Certificate certificate(String node, KeyPair pair, Instant now)
      throws GeneralSecurityException {
    X500Principal name = new X500Principal("CN=" + node);
    Instant from = now.minus(MAX_CLOCK_SKEW);
    Instant until = now.plus(VALIDITY);
    return new X509CertificateBuilder()
        .setSubjectDn(name)
        .setIssuerDn(name)
        .setNotValidBefore(from.atZone(ZoneOffset.UTC))
        .setNotValidAfter(until.atZone(ZoneOffset.UTC))
        .setSerialNumber(serialNumber(keys.get(0), name, pair.getPublic(), from, until))
        .setPublicKey(pair.getPublic())
        .setSigningKey(pair.getPrivate())
        .setSignatureAlgorithmName("SHA256withECDSA")
        .build();
  }

  private static BigInteger serialNumber(
      SecretKeySpec key, X500Principal name, PublicKey certified, Instant from, Instant until)
      throws GeneralSecurityException {
    Mac mac = Mac.getInstance(MAC_ALGORITHM);
    mac.init(key);
    mac.update(name.getEncoded());
    mac.update(certified.getEncoded());
    mac.update(BigInteger.valueOf(from.getEpochSecond()).toByteArray());
    mac.update(BigInteger.valueOf(until.getEpochSecond()).toByteArray());
    byte[] code = new byte[MAC_BYTES];
    System.arraycopy(mac.doFinal(), 0, code, 0, MAC_BYTES);
    return new BigInteger(1, code).setBit(MAC_BYTES * Byte.SIZE); // nonzero, of fixed length
  }

  private void check(X509Certificate[] chain, Clock clock) throws CertificateException {
    X509Certificate presented = chain[0];
    if (!isOurs(presented)) {
      throw new CertificateException("it has a different secret or cluster name");
    }
    presented.checkValidity(Date.from(clock.instant()));
  }

  private boolean isOurs(X509Certificate presented) throws CertificateException {
    byte[] serial = presented.getSerialNumber().toByteArray();
    boolean ours = false;
    try {
      for (SecretKeySpec key : keys) {
        BigInteger code = serialNumber(
            key,
            presented.getSubjectX500Principal(),
            presented.getPublicKey(),
            presented.getNotBefore().toInstant(),
            presented.getNotAfter().toInstant());
        ours |= MessageDigest.isEqual(code.toByteArray(), serial);
      }
    } catch (GeneralSecurityException impossible) {
      throw new CertificateException(impossible);
    }
    return ours;
  }
}
