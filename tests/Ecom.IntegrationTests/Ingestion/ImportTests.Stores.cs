using Ecom.Cli.Import;
using Ecom.Import.Reading;
using Ecom.Import.Sending;
using Ecom.Import.Tables;
using Xunit;

namespace Ecom.IntegrationTests.Ingestion;

/// <summary>Another store or till uses the same order numbers.</summary>
public sealed partial class ImportTests
{
    private const string StoreHeader =
        "Name,Email,Financial Status,Total,Created at,Cancelled at,Lineitem quantity,Lineitem name,Lineitem price\n";

    private string FirstStore => StoreHeader + $"""
        #{_id}-1,ann@{_id}.example,paid,90.00,2026-01-05 10:00:00 +0000,,1,Coat,90.00
        #{_id}-2,bob@{_id}.example,paid,80.00,2026-01-06 10:00:00 +0000,,1,Coat,80.00

        """;

    private string SecondStore => StoreHeader + $"""
        #{_id}-1,eve@{_id}.example,refunded,10.00,2026-03-01 10:00:00 +0000,,1,Coat,10.00
        #{_id}-2,joe@{_id}.example,voided,7.00,2026-03-02 10:00:00 +0000,2026-03-03 10:00:00 +0000,1,Cap,7.00

        """;

    [Fact]
    public async Task The_orders_of_another_store_get_numbers_of_their_own_after_a_question()
    {
        await _api.ImportAsync(FirstStore);
        for (var export = 0; export < 2; export++)
        {
            var asked = await _api.RunAsync(await _api.UploadAsync(SecondStore));
            Assert.Equal(ImportStates.NeedsInput, asked.State);
            var question = Assert.Single(asked.Preview!.Questions);
            Assert.Equal(("store", "store-2"), (question.Id, question.Choices[0]));

            await _api.PreviewAsync(asked.Id, new { answers = new { store = "store-2" } });
            await _api.RunAsync(asked.Id);
        }

        Assert.Equal(["#-1 9000 0", "#-2 8000 0", "store-2-#-1 1000 1"], await ListStoreOrdersAsync());
    }

    [Fact]
    public async Task The_command_gets_the_question_about_another_store()
    {
        await _api.ImportAsync(FirstStore);
        string[] files = [Path.Combine(_folder.FullName, "second.csv")];
        await File.WriteAllTextAsync(files[0], SecondStore);
        var client = new ImportClient(new IngestionGateway(_api.Http, TimeProvider.System));
        var import = await client.CreateAsync(files, new(), default);

        var error = await Assert.ThrowsAsync<SetupException>(
            () => client.RunAsync(import, files, train: false, (_, _, _) => { }, default));

        Assert.Equal("store", Assert.Single(error.Prompts).Id);
    }

    [Fact]
    public async Task Without_numbers_of_their_own_they_are_rejected_with_their_refunds_and_cancellations()
    {
        await _api.ImportAsync(FirstStore);
        var id = await _api.UploadAsync(SecondStore);
        await _api.PreviewAsync(id, new { answers = new { store = "none" } });

        var report = (await _api.RunAsync(id)).Report!;

        Assert.Equal(3, report.Tally.RejectedEvents.GetValueOrDefault("id_conflict"));
        Assert.Equal(["#-1 9000 0", "#-2 8000 0"], await ListStoreOrdersAsync());
    }

    [Fact]
    public void Two_stores_in_one_import_do_not_replace_each_other()
    {
        string[] files = [Write("one.csv", FirstStore), Write("two.csv", SecondStore)];
        using var reader = new HistoryReader(new());

        using var history = reader.Preview(
            [.. files.Select(ByteSource.FromFile)], [], _ => { }, () => default, default);

        Assert.Equal(4, history.Rejected.Count + history.Rejected.HeldBack);
    }

    private Task<IEnumerable<string>> ListStoreOrdersAsync() => ingestion.ColumnAsync($$"""
        select concat_ws(' ', replace(order_id, '{{_id}}', ''), state #>> '{order,total,amount}',
            json_array_length(state -> 'refunds'), state #>> '{cancellation,orderId}')
        from orders, lateral (select history::json -> 'published' as state) published
        where order_id like '%#{{_id}}-%' and state -> 'order' is not null order by order_id collate "C"
        """);
}
