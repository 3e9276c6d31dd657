package io.windlass.kernel.record;

import io.windlass.base.check.Invariant;
import io.windlass.kernel.answer.DocumentWriter;
import io.windlass.kernel.field.Result;
import io.windlass.kernel.rule.Differences;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The components of a record as clients see them. A nested record without a {@link Property} is
 * flattened into its parent.
 *
 * @param kind the record
 * @param parts one for each component
 */
record Properties(RecordKind kind, List<Part> parts) {
    private static final ClassValue<Properties> ALL = new ClassValue<>() {
        @Override
        protected Properties computeValue(Class<?> type) {
            RecordKind kind = RecordKind.of(type);
            return new Properties(
                    kind, kind.components().stream().map(Properties::part).toList());
        }
    };

    /** The form in which clients see a component. */
    private sealed interface Part {}

    private record Shown(ClientProperty property) implements Part {}

    private record Flattened(Properties properties) implements Part {}

    private record OfTenant() implements Part {}

    private record Hidden(String where) implements Part {}

    static Properties of(Class<?> type) {
        return ALL.get(type);
    }

    private static Part part(Component component) {
        Optional<Property> property = component.property();
        if (property.isPresent()) {
            return new Shown(Forms.property(component, property.get()));
        }
        if (component.has(Tenant.class)) {
            return new OfTenant();
        }
        Class<?> type = component.declared().getType();
        boolean isFlattened = type.isRecord() && !of(type).parts.stream().allMatch(part -> part instanceof Hidden);
        return isFlattened ? new Flattened(of(type)) : new Hidden(component.where());
    }

    /** All properties in order, including those of flattened records. */
    List<ClientProperty> all() {
        return parts.stream()
                .flatMap(part -> {
                    if (part instanceof Flattened flattened) {
                        return flattened.properties.all().stream();
                    }
                    return part instanceof Shown shown ? Stream.of(shown.property) : Stream.empty();
                })
                .toList();
    }

    Result result() {
        return new Result(all().stream().map(ClientProperty::member).toList());
    }

    /** Writes the properties of a record. */
    void tell(Object record, DocumentWriter out) {
        for (int i = 0; i < parts.size(); i++) {
            Component component = kind.components().get(i);
            if (parts.get(i) instanceof Shown shown) {
                shown.property.tell(component.of(record), out);
            } else if (parts.get(i) instanceof Flattened flattened) {
                flattened.properties.tell(component.of(record), out);
            }
        }
    }

    /** Adds the properties in which two records differ. */
    void compare(Object one, Object other, Differences differences) {
        for (int i = 0; i < parts.size(); i++) {
            Component component = kind.components().get(i);
            if (parts.get(i) instanceof Shown shown) {
                differences.compare(shown.property.name(), component.of(one), component.of(other));
            } else if (parts.get(i) instanceof Flattened flattened) {
                flattened.properties.compare(component.of(one), component.of(other), differences);
            }
        }
    }

    /** Fails unless a request can fill all components. */
    void checkAsked() {
        for (Part part : parts) {
            if (part instanceof Hidden hidden) {
                throw new Invariant(hidden.where + " has neither @Property nor @Tenant, so no request has it");
            } else if (part instanceof Flattened flattened) {
                flattened.properties.checkAsked();
            }
        }
    }

    /** Builds a record from the values of its properties. */
    Object make(int tenant, Function<ClientProperty, Object> values) {
        Object[] made = new Object[parts.size()];
        for (int i = 0; i < made.length; i++) {
            if (parts.get(i) instanceof Shown shown) {
                made[i] = shown.property.component(values.apply(shown.property));
            } else if (parts.get(i) instanceof Flattened flattened) {
                made[i] = flattened.properties.make(tenant, values);
            } else {
                made[i] = tenant;
            }
        }
        return Handles.make(kind.type(), made);
    }
}
