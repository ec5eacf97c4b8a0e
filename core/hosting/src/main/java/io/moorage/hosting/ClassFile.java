package io.moorage.hosting;

import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * What a class file declares and refers to (JVM specification, chapter 4). Class names are internal, with slashes.
 *
 * @param supertypes the superclass, then the interfaces
 * @param members the access flags of its fields and methods
 * @param classes the classes that its constant pool names; for an array, that of its elements
 */
record ClassFile(
        String name,
        int access,
        List<String> supertypes,
        Map<Member, Integer> members,
        List<String> classes,
        List<Reference> references) {

    /** A field or method. The descriptor of a method starts with a parenthesis. */
    record Member(String name, String descriptor) {
        boolean isMethod() {
            return descriptor.startsWith("(");
        }
    }

    /** A use of a member, which the owner may inherit. */
    record Reference(String owner, Member member) {}

    static ClassFile parse(byte[] bytes) throws IOException {
        var in = new DataInputStream(new ByteArrayInputStream(bytes));
        in.skipNBytes(8); // magic and version
        var pool = new ConstantPool(in);
        int access = in.readUnsignedShort();
        var name = pool.className(in.readUnsignedShort());
        var supertypes = new ArrayList<String>();
        int superclass = in.readUnsignedShort();
        if (superclass != 0) {
            supertypes.add(pool.className(superclass));
        }
        for (int left = in.readUnsignedShort(); left > 0; left--) {
            supertypes.add(pool.className(in.readUnsignedShort()));
        }
        var members = new HashMap<Member, Integer>();
        readMembers(in, pool, members); // fields
        readMembers(in, pool, members); // methods
        return new ClassFile(name, access, supertypes, members, pool.classes(), pool.references());
    }

    private static void readMembers(DataInputStream in, ConstantPool pool, Map<Member, Integer> members)
            throws IOException {
        for (int left = in.readUnsignedShort(); left > 0; left--) {
            int access = in.readUnsignedShort();
            members.put(new Member(pool.text(in.readUnsignedShort()), pool.text(in.readUnsignedShort())), access);
            for (int attributes = in.readUnsignedShort(); attributes > 0; attributes--) {
                in.skipNBytes(2);
                in.skipNBytes(Integer.toUnsignedLong(in.readInt()));
            }
        }
    }

    private static final class ConstantPool {
        private final int[] tags;
        private final int[] firsts;
        private final int[] seconds;
        private final String[] texts;

        ConstantPool(DataInputStream in) throws IOException {
            int entries = in.readUnsignedShort();
            tags = new int[entries];
            firsts = new int[entries];
            seconds = new int[entries];
            texts = new String[entries];
            int at = 1;
            while (at < entries) {
                at += readEntry(in, at);
            }
        }

        /** Returns how many entries it takes up. */
        private int readEntry(DataInputStream in, int at) throws IOException {
            tags[at] = in.readUnsignedByte();
            switch (tags[at]) {
                case 1 -> texts[at] = in.readUTF();
                case 3, 4 -> in.skipNBytes(4); // int, float
                case 5, 6 -> { // long, double
                    in.skipNBytes(8);
                    return 2;
                }
                // class, string, method type, module, package
                case 7, 8, 16, 19, 20 -> firsts[at] = in.readUnsignedShort();
                case 9, 10, 11, 12, 17, 18 -> { // field, method, interface method, name and type, dynamic
                    firsts[at] = in.readUnsignedShort();
                    seconds[at] = in.readUnsignedShort();
                }
                case 15 -> in.skipNBytes(3); // method handle: its method has an entry too
                default -> throw new IOException("entry %d has the unknown tag %d".formatted(at, tags[at]));
            }
            return 1;
        }

        List<String> classes() throws IOException {
            var classes = new ArrayList<String>();
            for (int at = 1; at < tags.length; at++) {
                if (tags[at] == 7) {
                    var name = className(at);
                    classes.add(name.endsWith(";") ? name.replaceAll("^\\[+L|;$", "") : name);
                }
            }
            return classes;
        }

        List<Reference> references() throws IOException {
            var references = new ArrayList<Reference>();
            for (int at = 1; at < tags.length; at++) {
                if (tags[at] >= 9 && tags[at] <= 11) {
                    int member = index(seconds[at]);
                    references.add(new Reference(
                            className(firsts[at]), new Member(text(firsts[member]), text(seconds[member]))));
                }
            }
            return references;
        }

        String className(int at) throws IOException {
            return text(firsts[index(at)]);
        }

        String text(int at) throws IOException {
            var text = texts[index(at)];
            if (text == null) {
                throw new IOException("entry %d is not a string".formatted(at));
            }
            return text;
        }

        private int index(int at) throws IOException {
            if (at < 1 || at >= texts.length) {
                throw new IOException("entry %d is out of range (size %d)".formatted(at, texts.length));
            }
            return at;
        }
    }
}
