package io.windlass.kernel.record;

import io.windlass.base.check.Invariant;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.answer.DocumentWriter;
import io.windlass.kernel.field.FieldType;
import io.windlass.kernel.field.FieldTypes;
import io.windlass.kernel.field.PlainText;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.field.TimeType;
import io.windlass.kernel.rule.CommandId;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Derives the {@link ClientForm} of a component from its type and its {@link Property}. */
final class Forms {
    private static final int LIST_MAX = 100;
    private static final int NAME_CHARS_MAX = 256;
    private static final String NANOS = "Nanos";
    private static final String EMPTY_LIST = "[]";

    private Forms() {}

    /** Builds the client-facing description of {@code component}. */
    static ClientProperty property(Component component, Property property) {
        Type declared = component.declared().getGenericType();
        boolean isOptional = component.declared().getType() == Optional.class;
        Type type = isOptional ? ((ParameterizedType) declared).getActualTypeArguments()[0] : declared;
        Form form = new Form(component.where(), property, type);
        ClientForm made = form.make();
        return new ClientProperty(
                property.name().isEmpty() ? name(component) : property.name(),
                property,
                made,
                type == CommandId.class,
                isOptional,
                property.omitted(),
                isOptional ? Optional.of(Optional.empty()) : otherwise(component, property, made));
    }

    private static Optional<Object> otherwise(Component component, Property property, ClientForm form) {
        String text = property.defaultValue();
        if (text.isEmpty()) {
            return Optional.empty();
        }
        if (text.equals(EMPTY_LIST)) {
            return Optional.of(List.of());
        }
        Object raw = form.isText() ? text : PlainText.raw(text);
        if (form.type().read(component.where(), raw) instanceof Read.Good<Object> good) {
            return Optional.of(good.value());
        }
        throw new Invariant(component.where() + " does not take its default value " + text);
    }

    /** The component's name in snake_case; a time loses its suffix {@code Nanos}. */
    private static String name(Component component) {
        String name = component.declared().getName();
        String told = name.endsWith(NANOS) ? name.substring(0, name.length() - NANOS.length()) : name;
        return told.replaceAll("([a-z0-9])([A-Z])", "$1_$2").toLowerCase(Locale.ROOT);
    }

    /** The input for building one form. */
    private record Form(String where, Property property, Type type) {
        ClientForm make() {
            if (property.type() != FieldType.class) {
                return byHand();
            }
            if (type instanceof ParameterizedType generic) {
                Type item = generic.getActualTypeArguments()[0];
                return new ListForm(new Form(where, property, item).item(), max(LIST_MAX), property.code());
            }
            Class<?> plain = (Class<?>) type;
            if (plain == CommandId.class) {
                return text(
                        FieldTypes.name(property.code()),
                        (name, value, out) -> out.text(name, ((CommandId) value).words()));
            }
            if (plain.isRecord()) {
                return new RecordForm(Properties.of(plain));
            }
            return plain.isEnum() ? word(plain) : single(plain.getName());
        }

        /** The form of a list item. Length limits apply to the list, not to its strings. */
        private ClientForm item() {
            return type == String.class ? text(FieldTypes.name(property.code()), Form::tellText) : make();
        }

        private ClientForm single(String name) {
            return switch (name) {
                case "boolean", "java.lang.Boolean" ->
                    value(
                            Types.of(FieldTypes.flag()),
                            "true",
                            (member, value, out) -> out.flag(member, (Boolean) value));
                case "int", "java.lang.Integer" ->
                    value(Types.ints(property.min(), max(Integer.MAX_VALUE)), "", Form::tellNumber);
                case "long", "java.lang.Long" -> number();
                case "java.time.LocalDate" ->
                    text(new DateType(property.code()), (member, value, out) -> out.text(member, value.toString()));
                case "java.lang.String" -> text(textType(), Form::tellText);
                default -> throw new Invariant(where + " cannot be shown to clients");
            };
        }

        private ClientForm number() {
            if (where.endsWith(NANOS)) {
                return text(new TimeType(property.code()), TimeType::tell);
            }
            int places = property.places();
            return places == 0
                    ? value(Types.of(FieldTypes.whole(property.min(), max(Long.MAX_VALUE))), "", Form::tellNumber)
                    : value(
                            DecimalType.of(property),
                            "",
                            (member, value, out) -> out.decimal(member, (Long) value, places));
        }

        private FieldType<String> textType() {
            int chars = (int) max(NAME_CHARS_MAX);
            Invariant.hold(chars <= Bounds.TEXT_CHARS_MAX, where + " may be longer than " + Bounds.TEXT_CHARS_MAX);
            if (!property.pattern().isEmpty()) {
                return FieldTypes.text(property.pattern(), chars, property.code());
            }
            String length = "{" + property.min() + "," + chars + "}$";
            return property.max() == Property.TYPICAL
                    ? FieldTypes.name(property.code())
                    : FieldTypes.text("^[^\\x00-\\x1f\\x7f]" + length, chars, property.code());
        }

        private ClientForm word(Class<?> type) {
            List<StoredCode> constants = Arrays.stream(type.getEnumConstants())
                    .map(StoredCode.class::cast)
                    .toList();
            return new ValueForm(
                    Types.of(FieldTypes.choice(constants, StoredCode::word)),
                    property.example().isEmpty() ? constants.get(0).word() : property.example(),
                    true,
                    (name, value, out) -> out.text(name, ((StoredCode) value).word()));
        }

        private ClientForm byHand() {
            return type == String.class
                    ? text(Types.made(property.type()), Form::tellText)
                    : value(
                            Types.of(Types.made(property.type())),
                            "",
                            (name, value, out) -> out.object(name, (Document) value));
        }

        private ClientForm text(FieldType<?> reader, ValueForm.Teller teller) {
            return new ValueForm(Types.of(reader), example(""), true, teller);
        }

        private ClientForm value(FieldType<Object> reader, String usual, ValueForm.Teller teller) {
            return new ValueForm(reader, example(usual), false, teller);
        }

        private String example(String usual) {
            String example = property.example().isEmpty() ? usual : property.example();
            Invariant.hold(!example.isEmpty(), where + " has no example");
            return example;
        }

        private long max(long usual) {
            return property.max() == Property.TYPICAL ? usual : property.max();
        }

        private static void tellText(String name, Object value, DocumentWriter out) {
            out.text(name, (String) value);
        }

        private static void tellNumber(String name, Object value, DocumentWriter out) {
            out.number(name, ((Number) value).longValue());
        }
    }
}
