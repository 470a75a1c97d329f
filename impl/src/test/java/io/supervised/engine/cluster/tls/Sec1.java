package io.supervised.engine.cluster.tls;

import java.math.BigInteger;
import java.security.KeyPair;
import java.security.interfaces.ECPrivateKey;
import org.wildfly.security.asn1.DEREncoder;

/** Encodes an elliptic curve key in the older SEC 1 format, which OpenSSL writes by default. */
final class Sec1 {

  private static final String CURVE = "1.2.840.10045.3.1.7"; // of 256 bits

  private Sec1() {}

  static byte[] of(KeyPair pair) {
    BigInteger number = ((ECPrivateKey) pair.getPrivate()).getS();
    byte[] bytes = new byte[32];
    byte[] written = number.toByteArray();
    int length = Math.min(written.length, bytes.length);
    System.arraycopy(written, written.length - length, bytes, bytes.length - length, length);
    DEREncoder out = new DEREncoder();
    out.startSequence();
    out.encodeInteger(1);
    out.encodeOctetString(bytes);
    out.startExplicit(0);
    out.encodeObjectIdentifier(CURVE);
    out.endExplicit();
    out.endSequence();
    return out.getEncoded();
  }
}
