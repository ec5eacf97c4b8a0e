package io.moorage.spark;

import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.security.ProtectionDomain;
import org.apache.xbean.asm9.ClassReader;
import org.apache.xbean.asm9.ClassVisitor;
import org.apache.xbean.asm9.ClassWriter;
import org.apache.xbean.asm9.MethodVisitor;
import org.apache.xbean.asm9.Opcodes;
import org.jspecify.annotations.Nullable;

/**
 * The Java agent that lets spark-submit pass a cluster-mode submission to {@link ClusterMode}.
 *
 * <p>Spark has extension points for {@code --status} and {@code --kill}, but names the submitting class of each cluster
 * manager in its code. Its standalone REST protocol is no substitute: the client has neither TLS nor credentials, and
 * rejects Python. So the agent adds one call to the method that chooses the submitting class.
 */
public final class SubmitHook implements ClassFileTransformer {
    private static final String ARGUMENTS = "(Lorg/apache/spark/deploy/SparkSubmitArguments;";

    private SubmitHook() {}

    public static void premain(@Nullable String options, Instrumentation instrumentation) {
        instrumentation.addTransformer(new SubmitHook());
    }

    @Override
    public byte @Nullable [] transform(
            @Nullable ClassLoader loader,
            @Nullable String name,
            @Nullable Class<?> redefined,
            @Nullable ProtectionDomain domain,
            byte[] code) {
        if (!"org/apache/spark/deploy/SparkSubmit".equals(name)) {
            return null;
        }
        var reader = new ClassReader(code);
        var writer = new ClassWriter(reader, 0);
        reader.accept(new CallInserter(writer), 0);
        return writer.toByteArray();
    }

    private static final class CallInserter extends ClassVisitor {
        CallInserter(ClassWriter writer) {
            super(Opcodes.ASM9, writer);
        }

        @Override
        public MethodVisitor visitMethod(
                int access, String name, String descriptor, String signature, String[] exceptions) {
            var method = super.visitMethod(access, name, descriptor, signature, exceptions);
            if (!name.equals("prepareSubmitEnvironment") || !descriptor.startsWith(ARGUMENTS)) {
                return method;
            }
            return new MethodVisitor(Opcodes.ASM9, method) {
                @Override
                public void visitCode() {
                    super.visitCode();
                    visitVarInsn(Opcodes.ALOAD, 1);
                    visitMethodInsn(
                            Opcodes.INVOKESTATIC, "io/moorage/spark/ClusterMode", "intercept", ARGUMENTS + ")V", false);
                }
            };
        }
    }
}
