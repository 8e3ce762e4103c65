using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Ecom.Contracts.Customers;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Messaging.Failures;

/// <summary>Removes an erased person from failed messages. The rest of a batch can still be replayed.</summary>
internal static partial class ParkedErasureStore
{
    /// <summary>Erases the person of an erasure message that has just been handled.</summary>
    public static async Task EraseAsync(
        NpgsqlConnection connection, CustomerErased person, Guid? messageId, CancellationToken cancellation)
    {
        // Another erasure that has failed must still be replayed.
        const string Find = """
            select position, body from parked_messages
            where position > @after
                and (state <> 'parked' or message_id = @handled or coalesce(message_type, '') not like '%' || @type)
                and exists (select from unnest(@parts) as part where position(convert_to(part, 'UTF8') in body) > 0)
            order by position limit 50
            """;
        const string Delete = "delete from parked_messages where position = @position";
        const string Update = "update parked_messages set body = @rest where position = @position";

        // Serializers differ in what they escape, so the search uses each id's longest part that none escapes.
        var parts = GetIds(person).Select(id => Escapable().Split(id).MaxBy(part => part.Length)).ToArray();
        var (after, type, handled) = (0L, nameof(CustomerErased), $"{messageId}");
        while (await connection.QueryAsync<(long, byte[])>(Find, new { after, handled, type, parts }, cancellation)
            is { Count: > 0 } rows)
        {
            foreach (var (position, body) in rows)
            {
                after = position;
                if (Remove(body, person) is var rest && rest != body)
                {
                    await connection.ExecuteAsync(rest is null ? Delete : Update, new { position, rest }, cancellation);
                }
            }
        }
    }

    // Returns null if the whole message is the person's, and the same body if nothing in it is.
    private static byte[]? Remove(byte[] body, CustomerErased person)
    {
        try
        {
            var message = JsonNode.Parse(body);
            return IsOwned(message, person) ? null
                : RemoveItems(message, person) == 0 ? body
                : GetOwners(message, inLists: true).Any() ? JsonSerializer.SerializeToUtf8Bytes(message)
                : null;
        }
        catch (Exception error) when (error is JsonException or ArgumentException or InvalidOperationException)
        {
            var text = Encoding.UTF8.GetString(body);
            return GetIds(person).Any(id => text.Contains($"Id\":\"{id}\"", StringComparison.Ordinal)) ? null : body;
        }
    }

    private static int RemoveItems(JsonNode? node, CustomerErased person) => node switch
    {
        JsonArray items => items.RemoveAll(item => IsOwned(item, person)) + items.Sum(one => RemoveItems(one, person)),
        JsonObject fields => fields.Sum(field => RemoveItems(field.Value, person)),
        _ => 0,
    };

    private static bool IsOwned(JsonNode? node, CustomerErased person) =>
        GetOwners(node, inLists: false).ToArray() is { Length: > 0 } owners && owners.All(owner =>
            owner.IsBrowser ? person.AnonymousIds.Contains(owner.Id) : owner.Id == person.CustomerId);

    private static IEnumerable<(string Id, bool IsBrowser)> GetOwners(JsonNode? node, bool inLists) => node switch
    {
        JsonObject fields when fields["customerId"] is { } id => [($"{id}", false)],
        JsonObject fields when fields["anonymousId"] is { } id => [($"{id}", true)],
        JsonObject fields => fields.SelectMany(field => GetOwners(field.Value, inLists)),
        JsonArray items when inLists => items.SelectMany(item => GetOwners(item, inLists)),
        _ => [],
    };

    private static string[] GetIds(CustomerErased person) => [person.CustomerId, .. person.AnonymousIds];

    [GeneratedRegex("[^A-Za-z0-9_.-]")]
    private static partial Regex Escapable();
}
