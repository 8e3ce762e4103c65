using System.Net;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization;

namespace Ecom.Console.Api;

/// <summary>
/// Saves a form whose request replaces a whole record, so that only what its user changed takes effect. Create it
/// when the form is filled in. The record and the request must use the same names for their fields.
/// </summary>
/// <param name="opened">The record that the form shows, or null if the form adds one.</param>
public sealed class RecordEdit(object? opened = null)
{
    private static readonly JsonSerializerOptions _withNulls =
        new(Resource.Json) { DefaultIgnoreCondition = JsonIgnoreCondition.Never };

    private readonly JsonObject? _opened = opened is null ? null : ToJson(opened, _withNulls);
    private JsonObject? _reported;

    /// <summary>Sends the form's request, with the stored values of the fields that were changed elsewhere.</summary>
    /// <param name="target">The record's address.</param>
    /// <param name="request">The values of the form.</param>
    /// <param name="read">Reads the stored record, if its address does not return it.</param>
    public Task SaveAsync<T>(Resource target, object request, Func<Task<T?>>? read = null)
        where T : class =>
        _opened is null ? target.PutAsync(request) : target.UpdateAsync(stored => Merge(stored, request), read);

    /// <summary>Returns the request, with the stored values of the fields that were changed only elsewhere.</summary>
    /// <exception cref="ApiException">A field was changed on both sides. The next attempt overwrites it.</exception>
    public JsonObject Merge(object stored, object request)
    {
        var (current, merged) = (ToJson(stored, _withNulls), ToJson(request, Resource.Json));
        var conflicts = new List<string>();
        foreach (var (name, value) in ToJson(request, _withNulls))
        {
            if (AreSame(current[name], _opened![name]) || AreSame(current[name], value))
            {
                continue;
            }

            if (AreSame(value, _opened[name]))
            {
                merged[name] = current[name]?.DeepClone();
            }
            else if (_reported is null || !AreSame(current[name], _reported[name]))
            {
                conflicts.Add(Format.Words(name));
            }
        }

        _reported = conflicts.Count > 0 ? current : _reported;
        return conflicts.Count == 0 ? merged : throw new ApiException(
            HttpStatusCode.PreconditionFailed,
            $"Someone changed this after you opened it: {string.Join(", ", conflicts)}. Your change was not saved. "
            + ApiException.SubmitAgain);
    }

    private static JsonObject ToJson(object value, JsonSerializerOptions options) =>
        JsonSerializer.SerializeToNode(value, value.GetType(), options)!.AsObject();

    // A form shows a missing value as an empty field, and a share as a percentage.
    private static bool AreSame(JsonNode? one, JsonNode? other) => (IsEmpty(one) && IsEmpty(other))
        || JsonNode.DeepEquals(one, other)
        || (one?.GetValueKind() == JsonValueKind.Number && other?.GetValueKind() == JsonValueKind.Number
            && Math.Abs((double)one - (double)other) < 1e-9);

    private static bool IsEmpty(JsonNode? value) => value?.ToJsonString() is null or "\"\"" or "[]";
}
