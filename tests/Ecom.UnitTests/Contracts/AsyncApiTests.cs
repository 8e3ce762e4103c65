namespace Ecom.UnitTests.Contracts;

/// <summary>The published AsyncAPI document matches the contracts.</summary>
public sealed class AsyncApiTests
{
    private const string Published = "docs/reference/asyncapi.json";
    private const string Generated = "artifacts/asyncapi.json";

    [Fact]
    public void The_published_document_is_current()
    {
        var document = AsyncApiDocument.Generate();
        File.WriteAllText(Path.Combine(Repository.Root, Generated), document);

        Assert.True(document == Repository.Read(Published), $"The messages have changed: cp {Generated} {Published}");
    }
}
