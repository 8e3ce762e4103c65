using System.Data;
using System.Text.Json;
using Dapper;

namespace Ecom.Profiling.Events;

/// <summary>Maps a JSON column to and from a value.</summary>
internal sealed class JsonColumnReader<TValue> : SqlMapper.TypeHandler<TValue>
{
    public override TValue Parse(object value) =>
        JsonSerializer.Deserialize<TValue>((string)value, JsonSerializerOptions.Web)!;

    public override void SetValue(IDbDataParameter parameter, TValue? value) =>
        parameter.Value = JsonSerializer.Serialize(value, JsonSerializerOptions.Web);
}
