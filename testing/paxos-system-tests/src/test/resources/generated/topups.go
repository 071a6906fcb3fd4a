// Tops up accounts with the generated client until it gets SIGTERM, and checks each receipt.
//
// Usage: topups URL PASSWORD CREDIT ACCOUNT...
package main

import (
	"context"
	"errors"
	"fmt"
	"log"
	"math/big"
	"net/http"
	"os"
	"os/signal"
	"strconv"
	"sync"
	"syscall"
	"time"

	service "github.com/GIT_USER_ID/GIT_REPO_ID"
)

var api *service.RequestsAPIService

// Repeats a command with its key until it has a result, or is refused for good.
func untilAnswered(topUp service.TopUp, key string) *service.Receipt {
	signedIn := context.WithValue(context.Background(), service.ContextAccessToken, os.Args[2])
	for end := time.Now().Add(time.Minute); ; {
		receipt, answer, err := api.TopUp(signedIn).TopUp(topUp).IdempotencyKey(key).Execute()
		if err == nil {
			return receipt
		}
		status, seconds := 0, 0
		if answer != nil {
			status = answer.StatusCode
			seconds, _ = strconv.Atoi(answer.Header.Get("Retry-After"))
		}
		var problem service.Problem
		var failure *service.GenericOpenAPIError
		isProblem := false
		if errors.As(err, &failure) {
			problem, isProblem = failure.Model().(service.Problem)
		}
		isUnchanged := isProblem && !problem.MayBeApplied
		if (isUnchanged && seconds == 0) || time.Now().After(end) {
			log.Fatalln(key, err, problem)
		} else if !isUnchanged {
			fmt.Println("in doubt", status)
		}
		time.Sleep(max(time.Duration(seconds)*time.Second, 100*time.Millisecond))
	}
}

func topUp(running context.Context, account string, credit string) {
	amount, _ := new(big.Rat).SetString(credit)
	id, _ := strconv.ParseInt(account, 10, 64)
	owner := id
	balance := new(big.Rat)
	last := service.Receipt{
		Id:      account,
		Payment: service.PaymentCardAsPayment(service.NewPaymentCard("Card", account)),
	}
	for running.Err() == nil {
		last = *untilAnswered(*service.NewTopUp(owner, last.Id, credit, last.Payment), last.Id)
		id++
		balance.Add(balance, amount)
		if last.Id != strconv.FormatInt(id, 10) || last.Balance != balance.FloatString(2) ||
			last.Payment.PaymentCard.Number != account {
			log.Fatalln("expected", id, balance.FloatString(2), "but got", last)
		}
		fmt.Println("credited", account)
	}
}

func main() {
	configuration := service.NewConfiguration()
	configuration.Servers = service.ServerConfigurations{{URL: os.Args[1]}}
	configuration.HTTPClient = &http.Client{Timeout: 15 * time.Second}
	api = service.NewAPIClient(configuration).RequestsAPI

	running, stop := signal.NotifyContext(context.Background(), syscall.SIGTERM)
	defer stop()
	var accounts sync.WaitGroup
	for _, account := range os.Args[4:] {
		accounts.Add(1)
		go func() {
			defer accounts.Done()
			topUp(running, account, os.Args[3])
		}()
	}
	accounts.Wait()
}
