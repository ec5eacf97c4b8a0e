package io.moorage.endtoend;

import java.sql.DriverManager;

/** A program that loads each JNI library of a release, which must be on its class path. */
final class NativeLibraries {
    private static final String RATIS = "org.apache.ratis.thirdparty.";

    private NativeLibraries() {}

    public static void main(String[] args) throws Exception {
        call("io.netty.handler.ssl.OpenSsl", "ensureAvailability");
        call(RATIS + "io.netty.handler.ssl.OpenSsl", "ensureAvailability");
        call(RATIS + "io.netty.channel.epoll.Epoll", "ensureAvailability");
        call("org.conscrypt.Conscrypt", "checkAvailability");
        Class.forName("com.sun.jna.Native");
        DriverManager.getConnection("jdbc:sqlite::memory:").close();
        System.out.println("loaded on " + System.getProperty("os.arch"));
    }

    private static void call(String type, String method) throws ReflectiveOperationException {
        Class.forName(type).getMethod(method).invoke(null);
    }
}
