using System.Linq.Expressions;
using System.Reflection;
using Ecom.Features;
using Npgsql;

namespace Ecom.FeatureStore.Events;

/// <summary>A column of <c>shop_events</c>, and the property of an event that it holds.</summary>
internal abstract class EventColumnWriter(string name)
{
    public string Name => name;

    /// <summary>Reads the column into an event's property. A null leaves the property unchanged.</summary>
    public abstract void Read(NpgsqlDataReader row, int ordinal, ShopEvent into);

    /// <summary>Writes the property into a row that is being copied.</summary>
    public abstract Task CopyAsync(NpgsqlBinaryImporter import, ShopEvent from, CancellationToken cancellation);

    /// <summary>The property of many events, as an array.</summary>
    public abstract NpgsqlParameter ToArray(IEnumerable<ShopEvent> events);

    /// <summary>Creates a column that stores a property unchanged.</summary>
    public static EventColumnWriter Create<T>(string name, Expression<Func<ShopEvent, T>> property) =>
        Create(name, property, value => value, value => value);

    /// <summary>Creates a column that stores a property in a converted form.</summary>
    public static EventColumnWriter Create<T, TStored>(
        string name, Expression<Func<ShopEvent, T>> property, Func<T, TStored> store, Func<TStored, T> restore)
    {
        var member = (PropertyInfo)((MemberExpression)property.Body).Member;
        var get = member.GetMethod!.CreateDelegate<Func<ShopEvent, T>>();
        var set = member.SetMethod!.CreateDelegate<Action<ShopEvent, T>>();
        return new Column<TStored>(
            name, shopEvent => store(get(shopEvent)), (shopEvent, value) => set(shopEvent, restore(value)));
    }

    private sealed class Column<TStored>(
        string name, Func<ShopEvent, TStored> get, Action<ShopEvent, TStored> set) : EventColumnWriter(name)
    {
        public override void Read(NpgsqlDataReader row, int ordinal, ShopEvent into)
        {
            if (!row.IsDBNull(ordinal))
            {
                set(into, row.GetFieldValue<TStored>(ordinal));
            }
        }

        public override Task CopyAsync(
            NpgsqlBinaryImporter import, ShopEvent from, CancellationToken cancellation) =>
            get(from) is { } value ? import.WriteAsync(value, cancellation) : import.WriteNullAsync(cancellation);

        public override NpgsqlParameter ToArray(IEnumerable<ShopEvent> events) =>
            new NpgsqlParameter<TStored[]> { TypedValue = [.. events.Select(get)] };
    }
}
