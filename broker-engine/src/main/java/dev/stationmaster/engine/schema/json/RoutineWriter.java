package dev.stationmaster.engine.schema.json;

import static java.lang.constant.ConstantDescs.CD_boolean;
import static java.lang.constant.ConstantDescs.CD_byte;
import static java.lang.constant.ConstantDescs.CD_int;
import static java.lang.constant.ConstantDescs.CD_long;
import static java.lang.constant.ConstantDescs.INIT_NAME;
import static java.lang.constant.ConstantDescs.MTD_void;

import java.lang.classfile.ClassFile;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.Label;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.invoke.MethodHandles;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.Pattern;

/// Writes the class of a [Routine], so that the compiler has the names and bounds of a schema as constants: a loop
/// over them takes half as long again (`bench schemas`). Of a schema nothing but numbers gets into the class, which
/// goes when its schema does. For a property `sku` of up to 20 letters it writes:
///
/// ```java
/// if (`,"sku":` or `, "sku": ` stands at `at`) {
///     from = at + its length;
///     at = Usual.textEnd(in, from, 0, 20);
///     if (at < 0) at = glance.value(values[i], from);
///     if (at < 0) return DOUBT;
///     passed |= 1 << i;
/// }
/// ```
final class RoutineWriter {
    /// With more of them, or longer names, the method would be too long for the compiler.
    static final int PROPERTIES_MAX = 16;

    private static final Pattern NAME = Pattern.compile("[\\w$@.-]{0,40}");

    private static final ClassDesc BYTES = CD_byte.arrayType();
    private static final ClassDesc ROUTINE = ClassDesc.of(Routine.class.getName());
    private static final ClassDesc USUAL = ClassDesc.of(Usual.class.getName());
    private static final ClassDesc SPELLINGS = ClassDesc.of(Spellings.class.getName());
    private static final ClassDesc OUTLINE = ClassDesc.of(Outline.class.getName());
    private static final ClassDesc GLANCE = ClassDesc.of(Glance.class.getName());

    /// Slots of the method's parameters and variables.
    private static final int IN = 1;

    private static final int AT = 2;
    private static final int VALUES = 3;
    private static final int CALLER = 4;
    private static final int FROM = 5;
    private static final int PASSED = 6;

    private final CodeBuilder code;
    private final Label end;

    private RoutineWriter(CodeBuilder code) {
        this.code = code;
        end = code.newLabel();
    }

    /// @param values in the order of the names
    static Routine write(List<String> names, Outline[] values) {
        MethodTypeDesc pass = MethodTypeDesc.of(CD_long, BYTES, CD_int, OUTLINE.arrayType(), GLANCE);
        byte[] bytes = ClassFile.of()
                .build(
                        ROUTINE.nested("Written"),
                        type -> type.withSuperclass(ROUTINE)
                                .withMethodBody(
                                        INIT_NAME,
                                        MTD_void,
                                        0,
                                        code -> code.aload(0)
                                                .invokespecial(ROUTINE, INIT_NAME, MTD_void)
                                                .return_())
                                .withMethodBody("pass", pass, 0, code -> new RoutineWriter(code).pass(names, values)));
        try {
            Class<?> written =
                    MethodHandles.lookup().defineHiddenClass(bytes, true).lookupClass();
            return (Routine) written.getDeclaredConstructor().newInstance();
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("the routine for " + names + " cannot be made", e);
        }
    }

    private void pass(List<String> names, Outline[] values) {
        code.lconst_0().lstore(PASSED);
        for (int i = 0; i < Math.min(names.size(), PROPERTIES_MAX); i++) {
            if (NAME.matcher(names.get(i)).matches()) {
                property(i, '"' + names.get(i) + '"', values[i]);
            }
        }
        code.labelBinding(end);
        code.iload(AT)
                .i2l()
                .loadConstant(0xFFFF_FFFFL)
                .land()
                .lload(PASSED)
                .lor()
                .lreturn();
    }

    private void property(int index, String quoted, Outline value) {
        Label found = code.newLabel();
        Label passed = code.newLabel();
        Label absent = code.newLabel();
        lead((index == 0 ? "{" : ",") + quoted + ":", found);
        lead((index == 0 ? "{" : ", ") + quoted + ": ", found);
        code.goto_(absent).labelBinding(found);
        switch (Usual.of(value)) {
            case Usual.Text(int min, int max) -> usual("textEnd", min, max, passed);
            case Usual.Figure(int digits, int decimalsMax) -> usual("numberEnd", digits, decimalsMax, passed);
            case null -> {}
        }
        code.aload(CALLER).aload(VALUES).loadConstant(index).aaload().iload(FROM);
        code.invokevirtual(GLANCE, "value", MethodTypeDesc.of(CD_int, OUTLINE, CD_int));
        code.dup().istore(AT).iflt(end).labelBinding(passed);
        code.lload(PASSED).loadConstant(1L << (32 + index)).lor().lstore(PASSED).labelBinding(absent);
    }

    /// Compares eight bytes at a time, and goes on behind this where they differ.
    private void lead(String text, Label found) {
        byte[] lead = text.getBytes(StandardCharsets.US_ASCII);
        Label differs = code.newLabel();
        for (int i = 0; i < lead.length; i += 8) {
            code.aload(IN).iload(AT).loadConstant(i).iadd();
            code.loadConstant(-1L >>> (8 * Math.max(0, i + 8 - lead.length))).loadConstant(Spellings.eight(lead, i));
            code.invokestatic(SPELLINGS, "has", MethodTypeDesc.of(CD_boolean, BYTES, CD_int, CD_long, CD_long));
            code.ifeq(differs);
        }
        code.iload(AT)
                .loadConstant(lead.length)
                .iadd()
                .istore(FROM)
                .goto_(found)
                .labelBinding(differs);
    }

    private void usual(String method, int first, int second, Label passed) {
        code.aload(IN).iload(FROM).loadConstant(first).loadConstant(second);
        code.invokestatic(USUAL, method, MethodTypeDesc.of(CD_int, BYTES, CD_int, CD_int, CD_int), true);
        code.dup().istore(AT).ifge(passed);
    }
}
