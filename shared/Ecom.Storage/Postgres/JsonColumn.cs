using System.Data;
using System.Text.Json;
using Dapper;

namespace Ecom.Storage.Postgres;

/// <summary>Lets Dapper map columns of JSON.</summary>
public static class JsonColumn
{
    /// <summary>Maps all properties of a type. Call it before the first query that reads one.</summary>
    public static void Map<T>() => SqlMapper.AddTypeHandler(new JsonColumn<T>());
}

/// <summary>Maps a JSON column to and from a value.</summary>
public sealed class JsonColumn<T> : SqlMapper.TypeHandler<T>
{
    /// <inheritdoc />
    public override T Parse(object value) => JsonSerializer.Deserialize<T>((string)value, JsonSerializerOptions.Web)!;

    /// <inheritdoc />
    public override void SetValue(IDbDataParameter parameter, T? value) =>
        parameter.Value = JsonSerializer.Serialize(value, JsonSerializerOptions.Web);
}
