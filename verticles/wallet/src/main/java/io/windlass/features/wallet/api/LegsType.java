package io.windlass.features.wallet.api;

import io.windlass.features.wallet.holds.HoldCommand;
import io.windlass.features.wallet.holds.HoldLeg;
import io.windlass.features.wallet.ledger.Metadata;
import io.windlass.features.wallet.ledger.Remark;
import io.windlass.features.wallet.ledger.WalletFields;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.answer.DocumentWriter;
import io.windlass.kernel.answer.Malformed;
import io.windlass.kernel.endpoint.NameHolder;
import io.windlass.kernel.field.Field;
import io.windlass.kernel.field.FieldType;
import io.windlass.kernel.field.FieldTypes;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.rule.CommandId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The field type of a group's legs: objects with the fields of their {@code op}. */
final class LegsType implements FieldType<List<LegsType.Wanted>> {
    private static final int LEGS_MIN = 2;
    static final int LEGS_MAX = 64;
    private static final String OP = "op";
    private static final Map<HoldLeg.Op, List<Field<?>>> FIELDS =
            Stream.of(HoldLeg.Op.values()).collect(Collectors.toMap(op -> op, LegsType::fields));

    /** A requested leg whose fields have been validated individually. */
    record Wanted(int index, HoldLeg.Op op, Map<String, Object> values) implements NameHolder {
        @Override
        public List<String> names() {
            return Stream.of(WalletFields.FROM, WalletFields.TO)
                    .map(this::text)
                    .filter(name -> !name.isEmpty())
                    .toList();
        }

        /** The value of a text field; empty if the leg has none. */
        String text(Field<String> field) {
            return (String) values.getOrDefault(field.name(), "");
        }

        Optional<Remark> remark() {
            return Remark.of(
                    text(WalletFields.DESCRIPTION),
                    (Metadata) values.getOrDefault(WalletFields.METADATA.name(), Metadata.NONE),
                    Optional.of(text(WalletFields.REFERENCE)).filter(text -> !text.isEmpty()));
        }

        boolean isRest() {
            return (Boolean) values.getOrDefault(Split.REST.name(), false);
        }

        /** Whether the caller has said that it is a share; empty if the caller has not said. */
        Optional<Boolean> share() {
            return Optional.ofNullable((Boolean) values.get(Split.SHARE.name()));
        }

        boolean isMarked() {
            return share().isPresent();
        }

        /** Whether its amount follows from that of the group. */
        boolean isRelative() {
            return isRest() || !text(Split.PERCENT).isEmpty();
        }

        <T> Wanted with(Field<T> field, T value) {
            Map<String, Object> all = new TreeMap<>(values);
            all.put(field.name(), value);
            return new Wanted(index, op, all);
        }

        HoldCommand.Target hold(int tenant) {
            return new HoldCommand.Target(tenant, text(WalletFields.FROM), CommandId.of(text(WalletFields.LEG_HOLD)));
        }

        long seconds() {
            return (Long) values.getOrDefault(WalletFields.EXPIRES_IN.name(), HoldEndpoints.USUAL_SECONDS);
        }

        boolean isFinal() {
            return (Boolean) values.getOrDefault(WalletFields.FINAL.name(), false);
        }
    }

    private static List<Field<?>> fields(HoldLeg.Op op) {
        FieldType<String> word = FieldTypes.choice(List.of(op.word()), Function.identity());
        List<Field<?>> all = new ArrayList<>();
        all.add(op == HoldLeg.Op.TRANSFER ? Field.nullable(OP, word, op.word()) : Field.body(OP, word, op.word()));
        all.addAll(ownFields(op));
        if (Split.counts(op)) {
            all.addAll(List.of(Split.PERCENT, Split.REST, Split.SHARE));
        }
        if (op != HoldLeg.Op.VOID) {
            all.addAll(List.of(WalletFields.DESCRIPTION, WalletFields.METADATA));
        }
        return all;
    }

    private static List<Field<?>> ownFields(HoldLeg.Op op) {
        return switch (op) {
            case TRANSFER -> List.of(WalletFields.FROM, WalletFields.TO, WalletFields.PART, WalletFields.CURRENCY);
            case HOLD ->
                List.of(
                        WalletFields.LEG_HOLD,
                        WalletFields.HOLDER,
                        WalletFields.RECEIVER,
                        WalletFields.AMOUNT,
                        WalletFields.CURRENCY,
                        WalletFields.EXPIRES_IN);
            case CAPTURE ->
                List.of(
                        WalletFields.LEG_HOLD,
                        WalletFields.HOLDER,
                        WalletFields.RECEIVER,
                        WalletFields.PART,
                        WalletFields.FINAL);
            case VOID -> List.of(WalletFields.LEG_HOLD, WalletFields.HOLDER);
        };
    }

    @Override
    public Read<List<Wanted>> read(String name, Object raw) {
        if (!(raw instanceof List<?> list) || list.size() < LEGS_MIN || list.size() > LEGS_MAX) {
            return Read.bad(INVALID_FIELD, name, name + " must be a list of 2 to 64 legs");
        }
        List<Wanted> legs = new ArrayList<>();
        for (Object one : list) {
            Read<Wanted> leg = leg(name, legs.size(), one);
            if (leg instanceof Read.Bad<Wanted> bad) {
                return new Read.Bad<>(bad.why().inItem(name, legs.size()));
            }
            legs.add(((Read.Good<Wanted>) leg).value());
        }
        return Read.good(legs);
    }

    @SuppressWarnings("ReferenceEquality")
    private static Read<Wanted> leg(String name, int index, Object raw) {
        if (raw instanceof Map<?, ?> leg) {
            Object word = leg.containsKey(OP) && leg.get(OP) != NULL ? leg.get(OP) : HoldLeg.Op.TRANSFER.word();
            for (HoldLeg.Op op : HoldLeg.Op.values()) {
                if (op.word().equals(word)) {
                    return members("a leg with the op " + op.word(), FIELDS.get(op), leg)
                            .then(values -> Split.checked(new Wanted(index, op, values)));
                }
            }
        }
        return Read.bad(
                INVALID_FIELD,
                name,
                "each of " + name + " must be an object whose op is transfer, hold, capture or void");
    }

    /** Reads an object that has no other members than {@code fields}. */
    static Read<Map<String, Object>> members(String subject, List<Field<?>> fields, Map<?, ?> leg) {
        List<String> names = fields.stream().map(Field::name).toList();
        for (Object member : leg.keySet()) {
            if (!names.contains(member)) {
                return Read.bad(
                        FieldType.UNKNOWN_FIELD,
                        Malformed.escaped(member.toString()),
                        subject + " has only the fields " + names);
            }
        }
        Map<String, Object> values = new TreeMap<>();
        for (Field<?> field : fields) {
            Object raw = leg.get(field.name());
            if (raw == null && field.missing().isPresent()) {
                return new Read.Bad<>(field.missing().orElseThrow());
            }
            if (raw != null && !field.isLeftOut(raw)) {
                Read<?> read = field.read(raw);
                if (read instanceof Read.Bad<?> bad) {
                    return new Read.Bad<>(bad.why());
                }
                values.put(field.name(), ((Read.Good<?>) read).value());
            }
        }
        return Read.good(values);
    }

    @Override
    public Document schema() {
        // Generators name a class after the title, and "void" alone is a reserved word.
        List<Document> kinds = Stream.of(HoldLeg.Op.values())
                .map(op -> schema(op.word() + "_leg", fields(op), foreign(op)))
                .toList();
        return out -> {
            out.text("type", "array");
            out.number("minItems", LEGS_MIN);
            out.number("maxItems", LEGS_MAX);
            out.object("items", items -> items.list("oneOf", kinds));
        };
    }

    /**
     * The types of members that a leg refuses, but its generated class needs: that of a transfer also reads the legs of
     * answers, and TypeScript writes a hold with that of a capture.
     */
    private static Map<String, String> foreign(HoldLeg.Op op) {
        return switch (op) {
            case TRANSFER -> Map.of("leg", "integer", "reversed", "string");
            case CAPTURE -> Map.of("currency", "string", "expires_in", "integer");
            default -> Map.of();
        };
    }

    static Document schema(String title, List<Field<?>> fields, Map<String, String> foreign) {
        List<String> required = fields.stream()
                .filter(field -> field.missing().isPresent())
                .map(Field::name)
                .toList();
        return out -> {
            out.text("title", title);
            out.text("type", "object");
            out.object("properties", properties -> {
                properties(properties, fields);
                new TreeMap<>(foreign)
                        .forEach((name, type) -> properties.object(name, schema -> {
                            schema.text("type", type);
                            schema.text("description", "Not allowed in a request for this kind of leg.");
                            schema.object("not", anything -> {});
                        }));
            });
            out.texts("required", required);
            out.flag("additionalProperties", false);
        };
    }

    private static void properties(DocumentWriter out, List<Field<?>> fields) {
        for (Field<?> field : fields) {
            out.object(field.name(), schema -> {
                field.type().schema().write(schema);
                if (field.read(field.example()) instanceof Read.Good<?> good && good.value() instanceof String) {
                    schema.texts("examples", List.of(field.example()));
                }
            });
        }
    }
}
