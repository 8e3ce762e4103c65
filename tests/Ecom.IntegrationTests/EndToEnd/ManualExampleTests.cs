using Xunit;

namespace Ecom.IntegrationTests.EndToEnd;

/// <summary>The parser and the comparison that <see cref="ManualTests"/> relies on.</summary>
public sealed class ManualExampleTests
{
    private const string Request = "```sh\ncurl $FRAUD/v1/rules\n```\n\n";
    private const string Response = "```http\nHTTP/1.1 200 OK\n\n{}\n```\n\n";

    [Fact]
    public void Every_curl_block_is_an_example_unless_it_is_marked()
    {
        const string Page = $"```sh\nls\n```\n\n<!-- not run: it never ends -->\n{Request}{Request}Text.\n\n{Response}";

        Assert.Equal(
            [new ManualExample("page.md:10", "curl $FRAUD/v1/rules\n", new PrintedResponse("200", "{}"))],
            ManualExample.Parse("page.md", Page));
    }

    [Fact]
    public void A_request_without_a_response_is_an_error() =>
        Assert.Throws<FormatException>(() => ManualExample.Parse("page.md", Request + Request + Response).ToList());

    [Theory]
    [InlineData("200", """{"a":2,"b":[{},{"c":false,"d":1}],"status":"accepted","e":1}""", "")]
    [InlineData("403", "{}", "the status is 403, not 200")]
    [InlineData("200", """{"b":[{"c":true}],"status":"accepted"}""", "$.a is missing")]
    [InlineData("200", """{"a":null,"b":[{"c":true}],"status":"accepted"}""", "$.a has another type")]
    [InlineData("200", """{"a":1,"b":[],"status":"accepted"}""", "$.b is empty")]
    [InlineData("200", """{"a":1,"b":[{"c":"yes"}],"status":"accepted"}""", "$.b[].c has another type")]
    [InlineData("200", """{"a":1,"b":[{"c":true}],"status":"rejected"}""", "$.status is rejected, not accepted")]
    public void A_response_must_have_the_status_and_shape_that_the_page_shows(string status, string body, string found)
    {
        var shown = new PrintedResponse("200", """{"a":1,"b":[{"c":true}],"status":"accepted"}""");

        Assert.Equal(found, string.Join(", ", shown.FindDifferences(new PrintedResponse(status, body))));
    }

    [Theory]
    [InlineData("id,name\n2,Bob", 0)]
    [InlineData("id,title\n1,Ann", 1)]
    public void A_table_must_have_the_header_that_the_page_shows(string body, int differences) => Assert.Equal(
        differences,
        new PrintedResponse("200", "id,name\n1,Ann").FindDifferences(new PrintedResponse("200", body)).Count());
}
