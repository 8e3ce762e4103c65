using Ecom.Profiling.Predictions;
using Ecom.Profiling.Profiles;
using Ecom.Storage.Audit;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Profiling.Audiences;

/// <summary>Reads who may be contacted in an audience or a campaign.</summary>
internal sealed class ListReader(NpgsqlDataSource database, AudienceMemberStore audiences)
{
    /// <summary>The audience of the list "list_id", which is the list itself unless it is a campaign.</summary>
    public const string AudienceId =
        "coalesce((select audience_id from campaigns where campaign_id = list_id), list_id) as audience_id";

    /// <summary>Returns an active list, or null.</summary>
    public Task<ContactList?> FindAsync(Guid listId, CancellationToken cancellation) =>
        database.QuerySingleOrDefaultAsync<ContactList>(
            $"select list_id, {AudienceId}, kind, name, is_ready from lists where list_id = @listId and is_active",
            new { listId },
            cancellation);

    /// <summary>Returns an active list as soon as it is filled, or after about ten seconds.</summary>
    public async Task<ContactList?> WaitUntilReadyAsync(Guid listId, CancellationToken cancellation)
    {
        var list = await FindAsync(listId, cancellation);
        for (var attempt = 0; attempt < 100 && list is { IsReady: false }; attempt++)
        {
            await Task.Delay(TimeSpan.FromMilliseconds(100), cancellation);
            list = await FindAsync(listId, cancellation);
        }

        return list;
    }

    /// <summary>Returns the members after a cursor, ordered by id.</summary>
    public async Task<IReadOnlyList<(string CustomerId, DateTimeOffset EnteredAt)>> ReadMembersAsync(
        Guid listId, string after, int count, CancellationToken cancellation)
    {
        const string Sql = """
            select customer_id, entered_at from list_members where list_id = @listId and customer_id > @after
            order by customer_id limit @count
            """;

        return await database.QueryAsync<(string, DateTimeOffset)>(Sql, new { listId, after, count }, cancellation);
    }

    /// <summary>Returns whether products can make customers members of a list.</summary>
    public async Task<bool> HasProductsAsync(ContactList list, CancellationToken cancellation)
    {
        await using var connection = await database.OpenConnectionAsync(cancellation);
        return (await audiences.OpenProductsAsync(connection, cancellation)).HasProducts(list.AudienceId);
    }

    /// <summary>Adds their profiles and matched products to a page of members.</summary>
    public async Task<IReadOnlyList<AudienceMember>> DescribeAsync(
        ContactList list,
        IReadOnlyList<(string CustomerId, DateTimeOffset EnteredAt)> members,
        bool withPredictions,
        CancellationToken cancellation)
    {
        var entered = members.ToDictionary();
        await using var connection = await database.OpenConnectionAsync(cancellation);
        var profiles = await ProfileTableStore.ReadAsync(connection, entered.Keys, cancellation);
        var scored = withPredictions ? await ScoredCustomerStore.FindAsync(connection, entered.Keys, cancellation) : [];
        var predictions = scored.ToDictionary(one => one.CustomerId);
        var products = await audiences.OpenProductsAsync(connection, cancellation);
        var matched = await products.ReadAsync(list.AudienceId, [.. entered.Keys], cancellation);
        return [.. profiles.Select(profile => AudienceMembers.From(profile, entered[profile.CustomerId]) with
        {
            MatchedProducts = matched.GetValueOrDefault(profile.CustomerId),
            Predictions = predictions.GetValueOrDefault(profile.CustomerId),
        })];
    }

    public async Task AuditExportAsync(ContactList list, bool withContacts, CancellationToken cancellation)
    {
        await using var connection = await database.OpenConnectionAsync(cancellation);
        var members = await connection.ExecuteScalarAsync<long>(
            "select count(*) from list_members where list_id = @ListId", list, cancellation);
        object exported = withContacts ? new { members, withContacts } : new { members };
        await connection.AuditAsync($"{list.Kind}:{list.ListId}", null, exported, cancellation);
    }
}

/// <summary>An audience or a campaign, as a list of customers to contact.</summary>
internal sealed record ContactList
{
    public required Guid ListId { get; init; }

    /// <summary>The audience whose condition chose the members.</summary>
    public required Guid AudienceId { get; init; }

    /// <summary>Either audience or campaign.</summary>
    public required string Kind { get; init; }

    public required string Name { get; init; }

    /// <summary>False while the list is being filled.</summary>
    public required bool IsReady { get; init; }
}
