using System.Text;
using System.Text.Json;

namespace Ecom.UnitTests.Rules;

public sealed class JsonParserTests
{
    [Theory]
    [InlineData("""{"kind":"and","\udc00":1}""")]
    [InlineData("""{"kind":"number","ýalue":1}""")]
    public void A_name_that_is_not_Unicode_is_reported(string latin1)
    {
        var json = JsonElement.Parse(Encoding.Latin1.GetBytes(latin1));

        Assert.False(Vector.Language.TryCompile(json, out _, out var diagnostics));
        Assert.Contains("not valid Unicode", Assert.Single(diagnostics).Message, StringComparison.Ordinal);
    }
}
