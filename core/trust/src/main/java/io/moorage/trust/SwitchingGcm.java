package io.moorage.trust;

import java.nio.ByteBuffer;
import java.security.AlgorithmParameters;
import java.security.GeneralSecurityException;
import java.security.InvalidAlgorithmParameterException;
import java.security.InvalidKeyException;
import java.security.Key;
import java.security.NoSuchAlgorithmException;
import java.security.Provider;
import java.security.SecureRandom;
import java.security.spec.AlgorithmParameterSpec;
import java.util.Deque;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentLinkedDeque;
import javax.crypto.BadPaddingException;
import javax.crypto.Cipher;
import javax.crypto.CipherSpi;
import javax.crypto.IllegalBlockSizeException;
import javax.crypto.NoSuchPaddingException;
import javax.crypto.ShortBufferException;
import javax.crypto.spec.GCMParameterSpec;
import org.jspecify.annotations.Nullable;

/**
 * An AES-GCM cipher that passes each message to the JDK's implementation or, once {@link NativeCrypto} has loaded it, to the native
 * one. TLS initializes its cipher for each record, so an open connection switches too. It has no cryptography of its own.
 */
final class SwitchingGcm extends CipherSpi {
    static final String TRANSFORMATION = "AES/GCM/NoPadding";

    private static final String JDK_PROVIDER = "SunJCE";
    private static final int NONCE_BYTES = 12;
    private static final int TAG_BITS = 128;

    /** Control messages are smaller, so an idle cluster never loads the library. */
    private static final int LARGE_MESSAGE_BYTES = 4 << 10;

    /** More than a TLS record or a segment of a stored object. */
    private static final int DIRECT_BYTES_MAX = 65 << 10;

    /** A connection holds none, so there are only as many as threads have ever used at once. */
    private static final Deque<DirectBuffers> idleBuffers = new ConcurrentLinkedDeque<>();

    private record DirectBuffers(ByteBuffer input, ByteBuffer output) {}

    private final Cipher jdk;
    private @Nullable Cipher library;
    private Cipher current;
    private boolean usesLibrary;

    SwitchingGcm() throws NoSuchAlgorithmException {
        try {
            jdk = Cipher.getInstance(TRANSFORMATION, JDK_PROVIDER);
        } catch (GeneralSecurityException e) {
            throw new NoSuchAlgorithmException(e); // The caller then tries the next provider.
        }
        current = jdk;
    }

    @Override
    protected void engineInit(int mode, Key key, @Nullable AlgorithmParameterSpec parameters, SecureRandom random)
            throws InvalidKeyException, InvalidAlgorithmParameterException {
        select(NativeCrypto.loaded().filter(any -> isLikeTls(mode, key, parameters)))
                .init(mode, key, parameters, random);
    }

    /** The library supports fewer sizes than the JDK. */
    private static boolean isLikeTls(int mode, Key key, @Nullable AlgorithmParameterSpec parameters) {
        var encoded = key.getEncoded();
        return (mode == Cipher.ENCRYPT_MODE || mode == Cipher.DECRYPT_MODE)
                && encoded != null
                && (encoded.length == 16 || encoded.length == 32)
                && parameters instanceof GCMParameterSpec gcm
                && gcm.getTLen() == TAG_BITS
                && gcm.getIV().length == NONCE_BYTES;
    }

    private Cipher select(Optional<Provider> provider) throws InvalidKeyException {
        try {
            if (provider.isPresent() && library == null) {
                library = Cipher.getInstance(TRANSFORMATION, provider.get());
            }
        } catch (GeneralSecurityException e) {
            throw new InvalidKeyException(e);
        }
        usesLibrary = provider.isPresent();
        current = usesLibrary ? Objects.requireNonNull(library) : jdk;
        return current;
    }

    @Override
    protected void engineInit(int mode, Key key, SecureRandom random) throws InvalidKeyException {
        select(Optional.empty()).init(mode, key, random);
    }

    @Override
    protected void engineInit(int mode, Key key, AlgorithmParameters parameters, SecureRandom random)
            throws InvalidKeyException, InvalidAlgorithmParameterException {
        select(Optional.empty()).init(mode, key, parameters, random);
    }

    /** The library works on direct buffers in place. It would allocate them for each message, and it copies arrays repeatedly. */
    @Override
    protected int engineDoFinal(ByteBuffer input, ByteBuffer output)
            throws ShortBufferException, IllegalBlockSizeException, BadPaddingException {
        int length = input.remaining();
        if (!usesLibrary) {
            if (length >= LARGE_MESSAGE_BYTES) {
                NativeCrypto.processedSlowly(length);
            }
            return current.doFinal(input, output);
        }
        int room = current.getOutputSize(length);
        if (room > output.remaining()) {
            throw new ShortBufferException("The output needs %d bytes.".formatted(room));
        }
        if (Math.max(length, room) > DIRECT_BYTES_MAX) {
            var bytes = new byte[length];
            input.get(input.position(), bytes);
            var result = current.doFinal(bytes);
            input.position(input.limit());
            output.put(result);
            return result.length;
        }
        var buffers = Objects.requireNonNullElseGet(
                idleBuffers.pollFirst(),
                () -> new DirectBuffers(
                        ByteBuffer.allocateDirect(DIRECT_BYTES_MAX), ByteBuffer.allocateDirect(DIRECT_BYTES_MAX)));
        try {
            buffers.input().clear().put(0, input, input.position(), length).limit(length);
            int count = current.doFinal(buffers.input(), buffers.output().clear());
            input.position(input.limit());
            output.put(buffers.output().flip());
            return count;
        } finally {
            idleBuffers.addFirst(buffers);
        }
    }

    @Override
    protected byte[] engineDoFinal(byte @Nullable [] input, int offset, int length)
            throws IllegalBlockSizeException, BadPaddingException {
        return input == null ? current.doFinal() : current.doFinal(input, offset, length);
    }

    @Override
    protected int engineDoFinal(byte @Nullable [] input, int offset, int length, byte[] output, int outputOffset)
            throws ShortBufferException, IllegalBlockSizeException, BadPaddingException {
        return input == null
                ? current.doFinal(output, outputOffset)
                : current.doFinal(input, offset, length, output, outputOffset);
    }

    @Override
    protected byte[] engineUpdate(byte[] input, int offset, int length) {
        return current.update(input, offset, length);
    }

    @Override
    protected int engineUpdate(byte[] input, int offset, int length, byte[] output, int outputOffset)
            throws ShortBufferException {
        return current.update(input, offset, length, output, outputOffset);
    }

    @Override
    protected void engineUpdateAAD(byte[] input, int offset, int length) {
        current.updateAAD(input, offset, length);
    }

    @Override
    protected void engineUpdateAAD(ByteBuffer input) {
        current.updateAAD(input);
    }

    @Override
    protected byte[] engineWrap(Key key) throws IllegalBlockSizeException, InvalidKeyException {
        return current.wrap(key);
    }

    @Override
    protected Key engineUnwrap(byte[] wrapped, String algorithm, int type)
            throws InvalidKeyException, NoSuchAlgorithmException {
        return current.unwrap(wrapped, algorithm, type);
    }

    @Override
    protected int engineGetKeySize(Key key) {
        return key.getEncoded().length * Byte.SIZE;
    }

    @Override
    protected int engineGetBlockSize() {
        return current.getBlockSize();
    }

    @Override
    protected int engineGetOutputSize(int length) {
        return current.getOutputSize(length);
    }

    @Override
    protected byte[] engineGetIV() {
        return current.getIV();
    }

    @Override
    protected AlgorithmParameters engineGetParameters() {
        return current.getParameters();
    }

    @Override
    protected void engineSetMode(String mode) throws NoSuchAlgorithmException {
        throw new NoSuchAlgorithmException("The mode is fixed.");
    }

    @Override
    protected void engineSetPadding(String padding) throws NoSuchPaddingException {
        throw new NoSuchPaddingException("The padding is fixed.");
    }
}
