package io.moorage.cli.client;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.math.BigInteger;
import java.security.AlgorithmParameters;
import java.security.GeneralSecurityException;
import java.security.InvalidKeyException;
import java.security.SignatureException;
import java.security.spec.AlgorithmParameterSpec;
import java.security.spec.ECGenParameterSpec;
import java.security.spec.ECParameterSpec;
import java.security.spec.ECPoint;
import org.jspecify.annotations.Nullable;

/**
 * The JDK's own ECDSA code, set up for P-256 as the JDK sets it up for P-384: without a table of multiples. Computing that table
 * takes 60 multiplications, and a handshake needs only five. It needs JDK 25, and the exports in {@code client.sh}.
 */
final class P256Arithmetic {
    private static final int SCALAR_BYTES = 32;

    private final ECParameterSpec curve;
    private final Object operations;
    private final Method verifySignedDigest;
    private final Method basePointMultiply;
    private final Method toPoint;
    private final Method validatePublicKey;
    private final Method decodeSignature;

    P256Arithmetic() throws GeneralSecurityException, ReflectiveOperationException {
        var parameters = AlgorithmParameters.getInstance("EC");
        parameters.init(new ECGenParameterSpec("secp256r1"));
        curve = parameters.getParameterSpec(ECParameterSpec.class);
        var field =
                type("util.math.intpoly.IntegerPolynomialP256").getField("ONE").get(null);
        var order = type("util.math.intpoly.P256OrderField").getField("ONE").get(null);
        var b = field.getClass()
                .getMethod("getElement", BigInteger.class)
                .invoke(field, curve.getCurve().getB());
        var points = type("ec.ECOperations")
                .getConstructor(type("util.math.IntegerModuloP"), type("util.math.IntegerFieldModuloP"))
                .newInstance(b, order);
        var ecdsa = type("ec.ECDSAOperations");
        operations = ecdsa.getConstructor(points.getClass(), ECPoint.class).newInstance(points, curve.getGenerator());
        verifySignedDigest = ecdsa.getMethod("verifySignedDigest", byte[].class, byte[].class, ECPoint.class);
        basePointMultiply = ecdsa.getMethod("basePointMultiply", byte[].class);
        toPoint = type("ec.point.AffinePoint").getMethod("toECPoint");
        validatePublicKey = type("util.ECUtil").getMethod("validatePublicKey", ECPoint.class, ECParameterSpec.class);
        decodeSignature = type("util.ECUtil").getMethod("decodeSignature", byte[].class);
    }

    private static Class<?> type(String name) throws ClassNotFoundException {
        return Class.forName("sun.security." + name);
    }

    ECParameterSpec curve() {
        return curve;
    }

    boolean isCurve(AlgorithmParameterSpec parameters) {
        return parameters instanceof ECParameterSpec other
                && other.getCurve().equals(curve.getCurve())
                && other.getGenerator().equals(curve.getGenerator())
                && other.getOrder().equals(curve.getOrder())
                && other.getCofactor() == curve.getCofactor();
    }

    /** Takes the steps of the JDK's {@code ECDSASignature.engineVerify}. */
    boolean verify(ECPoint key, byte[] digest, byte[] signature) throws SignatureException {
        try {
            call(validatePublicKey, null, key, curve);
            return (Boolean) call(verifySignedDigest, operations, digest, call(decodeSignature, null, signature), key);
        } catch (InvalidKeyException notOnCurve) {
            return false;
        } catch (GeneralSecurityException malformed) {
            throw new SignatureException(malformed.getMessage(), malformed);
        }
    }

    ECPoint publicPoint(BigInteger secret) throws GeneralSecurityException {
        var littleEndian = new byte[SCALAR_BYTES];
        for (int i = 0; i < SCALAR_BYTES; i++) {
            littleEndian[i] = secret.shiftRight(i * Byte.SIZE).byteValue();
        }
        return (ECPoint) call(toPoint, call(basePointMultiply, operations, littleEndian));
    }

    private static Object call(Method method, @Nullable Object target, Object... arguments)
            throws GeneralSecurityException {
        try {
            return method.invoke(target, arguments);
        } catch (InvocationTargetException e) {
            throw e.getCause() instanceof GeneralSecurityException own
                    ? own
                    : new GeneralSecurityException(e.getCause());
        } catch (IllegalAccessException e) {
            throw new GeneralSecurityException(e);
        }
    }
}
