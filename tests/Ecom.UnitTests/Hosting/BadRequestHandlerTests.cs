using Ecom.Hosting.Http;
using Microsoft.AspNetCore.Http;

namespace Ecom.UnitTests.Hosting;

public sealed class BadRequestHandlerTests
{
    [Theory]
    [InlineData("Request body too large. The max request body size is 1000 bytes.", "body too large")]
    [InlineData("Required parameter \"Order order\" was not provided from body.", "A JSON body is required.")]
    [InlineData("Required parameter \"int day\" was not provided from query string.", "day is missing.")]
    public void A_problem_is_described_in_terms_of_the_request(string message, string problem) =>
        Assert.Contains(
            problem, BadRequestHandler.Describe(new BadHttpRequestException(message)), StringComparison.Ordinal);
}
